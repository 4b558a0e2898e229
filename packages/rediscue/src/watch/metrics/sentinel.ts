import {
  infoParts,
  parseQuorumCheck,
  parseSentinelPeers,
  parseSentinelPrimaries,
  parseSentinelReplicas,
  RedisError,
  type Reply,
  type SentinelPrimaryLine,
} from '../../redis/index.ts';
import { numberIn } from './info-line.ts';
import type { Sample } from './sample.ts';

/** A primary as a Sentinel's INFO has it: `master0:name=…,status=ok,address=…,slaves=1,sentinels=3`. */
export interface MonitoredPrimary {
  name: string;
  address: string;
  status: string;
  replicas: number | undefined;
  sentinels: number | undefined;
}

export function monitoredPrimaries(texts: ReadonlyMap<string, string>): MonitoredPrimary[] {
  const found: MonitoredPrimary[] = [];
  for (const [field, value] of texts) {
    if (!/^master\d+$/.test(field)) continue;
    const parts = infoParts(value);
    const [name, address, status] = [parts.get('name'), parts.get('address'), parts.get('status')];
    if (name === undefined || address === undefined || status === undefined) continue;
    const count = (part: string) => numberIn(parts.get(part) ?? '');
    found.push({ name, address, status, replicas: count('slaves'), sentinels: count('sentinels') });
  }
  return found;
}

/** From INFO alone. */
export function sentinelSamples(texts: ReadonlyMap<string, string>): Sample[] {
  return monitoredPrimaries(texts).flatMap(({ name, address, status, replicas, sentinels }) => {
    const labels = { master_name: name, master_address: address };
    return [
      sample('status', { ...labels, master_status: status }, status === 'ok' ? 1 : 0),
      sample('slaves', labels, replicas),
      sample('sentinels', labels, sentinels),
    ].flat();
  });
}

/** The commands to send for each primary. SENTINEL SLAVES works everywhere, Valkey 9 too. */
export const questionsOf = (name: string): string[][] => [
  ['SENTINEL', 'CKQUORUM', name],
  ['SENTINEL', 'SENTINELS', name],
  ['SENTINEL', 'SLAVES', name],
];

/** From SENTINEL MASTERS. */
export const primariesOf = (reply: Reply): SentinelPrimaryLine[] => parseSentinelPrimaries(reply) ?? [];

/** One primary, with the replies to `questionsOf`. */
export function primarySamples(primary: SentinelPrimaryLine, replies: readonly Reply[]): Sample[] {
  const [quorum = null, peers = null, replicas = null] = replies;
  const labels = { master_name: primary.name, master_address: `${primary.host}:${primary.port}` };
  const message = parseQuorumCheck(quorum);
  const isUp = ({ flags }: { flags: readonly string[] }) => !flags.includes('s_down') && !flags.includes('o_down');
  const okPeers = parseSentinelPeers(peers)?.filter(isUp).length;
  return [
    message === null
      ? []
      : sample('ckquorum_status', { master_name: primary.name, message }, quorum instanceof RedisError ? 0 : 1),
    // The one that answers is one of them.
    sample('ok_sentinels', labels, okPeers === undefined ? undefined : okPeers + 1),
    sample('ok_slaves', labels, parseSentinelReplicas(replicas)?.filter(isUp).length),
    sample('setting_ckquorum', labels, primary.quorum),
    sample('setting_down_after_milliseconds', labels, primary.downAfterMs),
    sample('setting_failover_timeout', labels, primary.failoverTimeoutMs),
    sample('config_epoch', labels, primary.configEpoch),
    sample('last_ok_ping_reply_seconds', labels, seconds(primary.lastOkPingMs)),
  ].flat();
}

const seconds = (ms: number | null): number | undefined => (ms === null ? undefined : ms / 1000);

const sample = (name: string, labels: Record<string, string>, value: number | undefined): Sample[] =>
  value === undefined ? [] : [{ name: `redis_sentinel_master_${name}`, labels, value }];
