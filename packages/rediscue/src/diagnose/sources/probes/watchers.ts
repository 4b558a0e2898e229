import { signalWithin } from '../../../common/deadline.ts';
import { isRediscueError } from '../../../common/errors.ts';
import type { FactData } from '../../../facts/index.ts';
import { type Connection, ConnectionLost } from '../../../redis/index.ts';
import type { Endpoint, Target } from '../../../redis/target/types.ts';
import type { ProbeContext } from './context.ts';
import { countHelloListeners, helloChannel, helloRoundMs, hellos, sentinelIdIn } from './hellos.ts';
import { openDirectly } from './open-directly.ts';

const answerMs = 1000;
const maxSentinels = 9;

/**
 * Finds the Sentinels of a read-only replica that the app is to write to. Any of three rights is enough: CLIENT LIST,
 * PUBSUB NUMSUB, or SUBSCRIBE to their channel. Only the last one shows their addresses.
 */
export async function probeWatchers(endpoint: Endpoint, target: Target, context: ProbeContext): Promise<void> {
  const [{ subject }, { name, readOnly }] = [endpoint, target.fact];
  const [info, clients] = [context.get('info', subject, name), context.get('clients', subject, name)];
  const fields = info?.state === 'ok' ? info.value : {};
  const refuses = context.get('write', subject, name)?.error === 'READONLY' || fields.slave_read_only === '1';
  if (!refuses || readOnly || endpoint.announcedBy !== undefined) return;
  if (fields.cluster_enabled === '1' || fields.pubsub_channels === '0') return;
  const tick = context.clock.tick();
  const entries = clients?.state === 'ok' ? clients.value.entries : [];
  const listed = entries.filter((each) => sentinelIdIn(each.name) !== undefined).length;
  const heard: FactData<'watchers'> = { sentinels: [], primaryName: null };
  let count = listed;
  let connection: Connection | undefined;
  try {
    const call = { timeoutMs: context.limit(answerMs), signal: context.signal };
    ({ connection } = await openDirectly(endpoint, target, call.signal, call.timeoutMs));
    const opened = connection;
    const counted = listed > 0 ? null : await countHelloListeners((...command) => opened.call(command, call));
    if (counted === 0) return;
    count = counted ?? count;
    const ms = Math.min(helloRoundMs, context.remaining() / 3);
    if (Array.isArray(await connection.call(['SUBSCRIBE', helloChannel], call)))
      await listen(connection, heard, count, signalWithin(ms, context.signal));
  } catch (error) {
    if (!(error instanceof ConnectionLost || isRediscueError(error) || context.signal.aborted)) throw error;
  } finally {
    connection?.close();
  }
  heard.sentinels.sort();
  if (count > 0 || heard.sentinels.length > 0) context.record('watchers', subject, name, heard, tick);
}

/** Adds to `heard` until it has `count` Sentinels, or time is over. */
async function listen(connection: Connection, heard: FactData<'watchers'>, count: number, until: AbortSignal) {
  try {
    for await (const { address, primaryName } of hellos(connection, helloRoundMs, until)) {
      heard.primaryName ??= primaryName;
      if (!heard.sentinels.includes(address)) heard.sentinels.push(address);
      if (heard.sentinels.length >= Math.min(count || maxSentinels, maxSentinels)) return;
    }
  } catch {
    // What was heard until then counts.
  }
}
