import { openServer } from '../../../diagnose/sources/probes/open-server.ts';
import { type Ask, type Connection, parseInfo } from '../../../redis/index.ts';
import { type GreetingOptions, Replica } from '../../../redis/replication/index.ts';
import type { Endpoint, Target } from '../../../redis/target/index.ts';
import { objectionToSync } from './own-snapshot.ts';
import { holdsSameData } from './proven-replica.ts';
import type { Candidate, SourceGroup } from './source-group.ts';

const answerMs = 5000;
/**
 * A replica that is announced under an address between servers may not be reachable from here: the next one is not kept
 * waiting for long.
 */
const replicaMs = 3000;
/**
 * No port: a Sentinel that reads it leaves us alone, where it would watch over port 0 for ever. Others than Sentinels
 * are better off with 0.
 */
const noPort = 65_536;

export interface AttachedSource extends Candidate {
  replica: Replica;
}

/** `isContinued`: the server is known to go on from `from`, so it writes no snapshot. */
type Greeting = Partial<GreetingOptions> & { isContinued?: boolean };

/**
 * Begins the snapshot of one group, from the first of its servers that can safely give one; or what `greeting` asks
 * for. It has everything that was written before. Throws what its primary answers, and its `objectionToSync`.
 */
export async function attach(
  group: SourceGroup,
  target: Target,
  signal: AbortSignal,
  greeting: (connection: Connection) => Promise<Greeting> | Greeting = () => ({ snapshotOnly: true }),
  checkReplica = holdsSameData,
): Promise<AttachedSource> {
  let failure: unknown;
  for (const candidate of group.candidates) {
    let connection: Connection | undefined;
    try {
      connection = await openSource(candidate, group, target, signal, checkReplica);
      const { isContinued = false, ...options } = await greeting(connection);
      const spare = { isSpare: isSpare(candidate, group) };
      const objection = isContinued ? null : await objectionToSync(candidate, target, signal, spare);
      if (objection !== null) throw objection;
      const shownPort = group.isWatched ? noPort : 0;
      return { ...candidate, replica: await Replica.attach(connection, { ...options, shownPort, signal }) };
    } catch (error) {
      connection?.close();
      signal.throwIfAborted();
      failure = error;
    }
  }
  throw failure;
}

/** A replica that was named is all there is. */
const isSpare = ({ role }: Candidate, { candidates }: SourceGroup): boolean =>
  role === 'replica' && candidates.length > 1;

/** Connects to one server of a group. Throws if it is a replica that isn't shown to hold what its primary holds. */
export async function openSource(
  candidate: Candidate,
  group: SourceGroup,
  target: Target,
  signal: AbortSignal,
  checkReplica = holdsSameData,
): Promise<Connection> {
  if (!isSpare(candidate, group)) return (await openServer(candidate.endpoint, target, signal)).connection;
  const { connection } = await openServer(candidate.endpoint, target, signal, replicaMs);
  const ask: Ask = (commands) => connection.pipeline(commands, { timeoutMs: answerMs, signal });
  const primary = group.candidates.find(({ role }) => role === 'primary');
  const readOriginal = async () => primary && readInfo(primary.endpoint, target, signal);
  try {
    const answer = await checkReplica(ask, { replicationId: group.replicationId, readInfo: readOriginal }, signal);
    if (answer.is !== 'yes') throw new Error(answer.why);
    return connection;
  } catch (error) {
    connection.close();
    throw error;
  }
}

/** The INFO of a server. Undefined if it refuses that, or can't be reached soon. */
export async function readInfo(
  endpoint: Endpoint,
  target: Target,
  signal: AbortSignal,
): Promise<ReadonlyMap<string, string> | undefined> {
  try {
    const { connection } = await openServer(endpoint, target, signal, replicaMs);
    const reply = connection.call(['INFO'], { timeoutMs: answerMs, signal });
    return parseInfo(await reply.finally(() => connection.close()));
  } catch {
    signal.throwIfAborted();
    return undefined;
  }
}
