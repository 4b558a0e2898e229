import { isOwnMachine } from '../../common/network/own-machine.ts';
import { until } from '../../common/time/wait.ts';
import { joinAnswers, no, unknown, yes } from '../../common/values/answer.ts';
import { openServer } from '../../diagnose/sources/probes/open-server.ts';
import { infoNumber, isAbove } from '../../facts/servers/info.ts';
import { parseInfo, parseInfoReplicas } from '../../redis/index.ts';
import { replicaOffsets } from '../../redis/replies/info.ts';
import { announcedAt, type Endpoint, type Target } from '../../redis/target/index.ts';
import { readInfo } from '../backup/sources/attach.ts';
import { findSources, isWatched } from '../backup/sources/find.ts';
import { askSentinels, type LeadAnswer, replacedBy, returnMs } from './ask-sentinels.ts';
import { onlyIfUnusable } from './unusable.ts';

type Info = ReadonlyMap<string, string>;

/** The primary of one shard, as it was when a command began. Without INFO, only its address is known. */
export interface Lead {
  primary: Endpoint;
  runId: string | null;
  replicationId: string | null;
  /** Those that were online, at the addresses that the primary has for them. */
  replicas: Endpoint[];
  /** Sentinels or a cluster may promote one of them. */
  mayFailOver: boolean;
}

const replicasMs = 10_000;
/** A Sentinel makes a former primary a replica after about ten seconds. */
export const demotionMs = 25_000;
const everyMs = 50;

/** Notes which servers are the primaries of a target. Throws `server/unusable` and `backup/no-primary`. */
export async function noteLeads(target: Target, signal: AbortSignal): Promise<Lead[]> {
  const leads = (await findSources(target, signal)).flatMap(({ candidates, isWatched: hasSentinels, slots }) =>
    candidates
      .filter(({ role }) => role === 'primary')
      .map(async ({ endpoint: primary }): Promise<Lead> => {
        const info = await readInfo(primary, target, signal);
        const replicas = parseInfoReplicas(info ?? new Map()).filter(({ state }) => state === 'online');
        return {
          primary,
          runId: info?.get('run_id') ?? null,
          replicationId: info?.get('master_replid') ?? null,
          replicas: replicas.map(({ host, port }) => announcedAt(host, port, primary)),
          mayFailOver:
            hasSentinels ||
            slots !== null ||
            (replicas.length === 0 && (await isWatchedSoon(primary, info, target, signal))),
        };
      }),
  );
  return Promise.all(leads);
}

/** Only if its counts show that Sentinels may have just left it. */
async function isWatchedSoon(
  primary: Endpoint,
  info: Info | undefined,
  target: Target,
  signal: AbortSignal,
): Promise<boolean> {
  if (info?.get('repl_backlog_active') !== '1') return false;
  const { connection } = await openServer(primary, target, signal);
  try {
    const counts = parseInfo(await connection.call(['INFO', 'commandstats'], { timeoutMs: replicasMs, signal }));
    const hadListeners = counts?.has('cmdstat_subscribe');
    return Boolean(hadListeners && (await until(() => isWatched(connection, signal), returnMs, { signal, everyMs })));
  } finally {
    connection.close();
  }
}

/**
 * A former primary takes writes for ten more seconds, which are then lost. Its replicas have left it, so only a server
 * without any is in doubt.
 */
export async function confirmAtStart(leads: readonly Lead[], target: Target, signal: AbortSignal): Promise<LeadAnswer> {
  const [lead] = leads;
  if (lead === undefined || !hasHiddenSentinels(leads, target) || lead.replicas.length > 0) return yes;
  return askSentinels(lead, target, signal);
}

const hasHiddenSentinels = (leads: readonly Lead[], { fact }: Target): boolean =>
  fact.kind === 'server' && leads.length === 1 && leads[0]?.mayFailOver === true;

/** Whether all that was written to these primaries so far is in their group: they still lead, and replicas have it. */
export async function confirmLeads(leads: readonly Lead[], target: Target, signal: AbortSignal): Promise<LeadAnswer> {
  const answers = await Promise.all(leads.map((lead) => confirmLead(lead, leads, target, signal)));
  // A replica that has all writes may be promoted at any time, so this comes last.
  const now = await findSources(target, signal).catch(onlyIfUnusable(signal));
  const other = now
    ?.flatMap(({ candidates }) => candidates)
    .find(
      ({ role, endpoint }) => role === 'primary' && !leads.some(({ primary }) => primary.subject === endpoint.subject),
    );
  return other === undefined ? joinAnswers(answers) : replacedBy(other.endpoint.subject);
}

async function confirmLead(lead: Lead, all: readonly Lead[], target: Target, signal: AbortSignal): Promise<LeadAnswer> {
  const { primary, runId, replicas } = lead;
  if (runId === null) return unknown(`${primary.subject} refuses INFO`);
  let info = await readInfo(primary, target, signal);
  const written = infoNumber(info, 'master_repl_offset');
  const offsetOf = ({ subject }: Endpoint) => replicaOffsets(info ?? new Map()).get(subject);
  const isBehind = (replica: Endpoint) => isAbove(written, offsetOf(replica) ?? Number.POSITIVE_INFINITY);
  const haveCaughtUp = async () => {
    info = await readInfo(primary, target, signal);
    return !replicas.some(isBehind);
  };
  if (replicas.some(isBehind)) await until(haveCaughtUp, replicasMs, { signal, everyMs });
  if (info === undefined) return no(`${primary.subject} stopped answering`);
  const followed = followedBy(info, primary);
  if (followed !== null) return replacedBy(followed.subject);
  if (info.get('run_id') !== runId) return no(`${primary.subject} was restarted, or leads to another server now`);
  const gone = replicas.filter((replica) => offsetOf(replica) === undefined);
  if (lead.mayFailOver && gone.length > 0) {
    const promoted = await findPromoted({ ...lead, replicas: gone }, target, signal);
    if (promoted !== null) return replacedBy(promoted.subject);
    const said = hasHiddenSentinels(all, target) ? await askSentinels(lead, target, signal) : yes;
    if (said.is !== 'yes') return said;
  }
  const [late] = replicas.filter(isBehind);
  return late === undefined ? yes : unknown(`the replica ${late.subject} is still behind`);
}

export function followedBy(info: Info, by: Endpoint): Endpoint | null {
  const [host, port] = [info.get('master_host'), infoNumber(info, 'master_port')];
  return info.get('role') === 'slave' && host && port ? announcedAt(host, port, by) : null;
}

/** A replica that has left its primary's history, and takes writes. */
async function findPromoted(lead: Lead, target: Target, signal: AbortSignal): Promise<Endpoint | null> {
  const replicas = lead.replicas.filter((each) => isReachable(each, lead.primary));
  const infos = await Promise.all(replicas.map((replica) => readInfo(replica, target, signal)));
  return replicas.find((_, index) => isPromotedFrom(infos[index], lead.replicationId)) ?? null;
}

export const isPromotedFrom = (info: Info | undefined, replicationId: string | null): boolean =>
  info?.get('role') === 'master' && info.get('master_replid2') === replicationId;

/** Their loopback address is not ours. */
export const isReachable = ({ host }: Endpoint, by: Endpoint): boolean => !isOwnMachine(host) || isOwnMachine(by.host);

/** The server that has taken over from a primary since it was noted. Null: none has, or that can't be seen. */
export async function findSuccessor(lead: Lead, target: Target, signal: AbortSignal): Promise<Endpoint | null> {
  const { primary, replicas, mayFailOver } = lead;
  let info = await readInfo(primary, target, signal);
  const listed = replicaOffsets(info ?? new Map());
  const isLeft = info?.get('role') !== 'slave' && mayFailOver && replicas.some(({ subject }) => !listed.has(subject));
  const promoted = isLeft ? await findPromoted(lead, target, signal) : null;
  if (info === undefined) return promoted;
  // Somebody may have promoted it by hand, which the Sentinels take back.
  const isDemoted = async () => {
    info = await readInfo(primary, target, signal);
    return info?.get('role') === 'slave';
  };
  if (promoted !== null) await until(isDemoted, demotionMs, { signal, everyMs: 250 });
  const followed = info && followedBy(info, primary);
  if (!followed || !isReachable(followed, primary)) return null;
  return mayFailOver || replicas.some(({ subject }) => subject === followed.subject) ? followed : null;
}
