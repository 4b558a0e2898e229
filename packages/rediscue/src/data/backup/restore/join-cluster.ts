import { resolve } from 'node:path';
import { parseAddress } from '../../../common/network/address.ts';
import { quoted } from '../../../common/text/quoted.ts';
import { parseRedisConf, type RedisConf } from '../../../diagnose/sources/files/redis-conf/index.ts';
import { slotOf } from '../../../redis/index.ts';
import { readSnapshot } from '../../../redis/rdb/index.ts';
import type { Shard } from '../format/manifest.ts';
import { type ReadableStore, shardContent } from '../format/shard-content.ts';
import { isThere } from './aside.ts';
import type { BackupToRead } from './dumps.ts';
import { extraContent } from './extras.ts';
import { isIn } from './stray-keys.ts';
import { foldersOf } from './to-folder.ts';

/** The server of a restored shard. Its address is a guess, from the backup. */
export interface NewNode {
  folder: string;
  host: string;
  port: number;
  /** 0: the usual one. */
  busPort: number;
  slots: NonNullable<Shard['slots']>;
  hasStrayKeys: boolean;
  /** The options of redis-cli, if its configuration has only a port with TLS. */
  tls?: string[];
}

/** The servers that have to form a cluster after a restore into `folder`. Empty if they have one, or need none. */
export async function newNodes(
  { readable, manifest, extras, signal }: BackupToRead & { extras: ReadableStore },
  folder: string,
  own: RedisConf | null,
): Promise<NewNode[]> {
  const folders = foldersOf(manifest, folder);
  const isAlone = folders.length === 1;
  const nodes: NewNode[] = [];
  let members = 0;
  for (const [index, shard] of manifest.shards.entries()) {
    const { slots } = shard;
    if (slots === null) return [];
    const extra = manifest.extras.find((each) => each.what === 'configuration' && each.shard === index);
    const saved = extra && parseRedisConf(extra.file, String(await extraContent(extras, extra, signal)));
    const conf = isAlone ? (own ?? saved) : saved;
    if (isAlone && conf?.setting('cluster-enabled') !== 'yes') return [];
    const at = folders[index] ?? folder;
    if (await isThere(resolve(at, (own ?? saved)?.setting('cluster-config-file') ?? 'nodes.conf'))) members += 1;
    const source = parseAddress(shard.source.server);
    // The source may be a replica, but the configuration is that of its primary.
    const bound = conf
      ?.setting('bind')
      ?.split(' ')
      .find((each) => /^(?!0\.|127\.)[\d.]+$/.test(each));
    const host = conf?.setting('cluster-announce-ip') || bound || source?.host || 'localhost';
    const node: NewNode = {
      folder: at,
      host: host === 'localhost' ? '127.0.0.1' : host,
      port: Number(conf?.setting('port')) || Number(conf?.setting('tls-port')) || source?.port || 6379,
      busPort: Number(conf?.setting('cluster-port')) || 0,
      slots,
      hasStrayKeys: false,
      ...(conf && !Number(conf.setting('port')) && Number(conf.setting('tls-port')) > 0 && { tls: tlsOptionsBy(conf) }),
    };
    await readSnapshot(shardContent(readable, shard, signal), {
      onKey: ({ key }) => {
        node.hasStrayKeys ||= !isIn(slots, slotOf(key));
      },
      signal,
    });
    nodes.push(node);
  }
  return members === nodes.length ? [] : nodes;
}

/** A restore into folders has no target. A node's own certificate is the one that its server is known to accept. */
function tlsOptionsBy(conf: RedisConf): string[] {
  const option = (name: string, setting: string) => {
    const file = conf.setting(setting);
    return file ? [name, file] : [];
  };
  const needsCertificate = (conf.setting('tls-auth-clients') ?? 'yes') === 'yes';
  return [
    '--tls',
    ...option('--cacert', 'tls-ca-cert-file'),
    ...(needsCertificate ? [...option('--cert', 'tls-cert-file'), ...option('--key', 'tls-key-file')] : []),
  ];
}

/**
 * A server that starts claims the slots in which it has keys, and refuses a range that includes one of them. So the
 * slots are added one by one, in a transaction, which writes nodes.conf only once.
 */
export function joinLines(nodes: readonly NewNode[]): string[] {
  if (nodes.some(({ hasStrayKeys }) => hasStrayKeys))
    return [
      "Warning: don't join servers in these folders. A shard has keys outside its slots, and a node that loses a " +
        'slot deletes its keys. Create an empty cluster with `redis-cli --cluster create`, and restore with --to.',
    ];
  const program = (index: number) => ['redis-cli', ...(nodes[index]?.tls ?? [])].map(quoted).join(' ');
  const cli = (index: number) => `${program(index)} -h $host${index + 1} -p $port${index + 1}`;
  const meet = `CLUSTER MEET $host1 $port1 ${nodes[0]?.busPort || ''}`.trim();
  const commands = [
    ...nodes.map(({ host, port }, index) => `host${index + 1}=${quoted(host)} port${index + 1}=${port}`),
    `slots() { echo MULTI; for r; do seq -f 'CLUSTER ADDSLOTS %g' \${r%-*} \${r#*-}; done; echo EXEC; }`,
    ...nodes.map(({ slots }, index) => {
      const ranges = slots.map((range) => range.join('-')).join(' ');
      return `slots ${ranges} | ${cli(index)} | grep -Ev '^(OK|QUEUED)?$|busy' | uniq`;
    }),
    ...nodes.map((_, index) => `${cli(index)} ${meet}`).slice(1),
  ];
  return [
    '',
    'This is not a cluster yet. To make one with the slots of the backup:',
    '1. Start a server with `cluster-enabled yes` in each data folder.',
    `2. Check the addresses below: host1 must be the IP address of the server in ${nodes[0]?.folder}` +
      `${nodes.length === 1 ? '' : ', and so on'}.`,
    '3. Run these commands. If redis-cli needs them, set REDISCLI_AUTH, and add --user or --tls.',
    '',
    ...commands.map((command) => `  ${command}`),
    '',
    `After a few seconds, count the keys: ${program(0)} --cluster check $host1:$port1`,
    'The cluster has no replicas until you add them.',
  ];
}
