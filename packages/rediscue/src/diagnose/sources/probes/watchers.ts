import { addressText } from '../../../common/address.ts';
import { signalWithin } from '../../../common/deadline.ts';
import { isRediscueError } from '../../../common/errors.ts';
import type { FactData } from '../../../facts/index.ts';
import { isAddress } from '../../../redis/cluster-members.ts';
import { type Connection, ConnectionLost, text } from '../../../redis/index.ts';
import { RespDecoder } from '../../../redis/resp.ts';
import type { Endpoint, Target } from '../../../redis/target/types.ts';
import type { ProbeContext } from './context.ts';
import { openDirectly } from './open-directly.ts';

const channel = '__sentinel__:hello';
const answerMs = 1000;
/** Each Sentinel announces itself every two seconds. */
const helloMs = 2300;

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
  const listed = entries.filter((each) => /^sentinel-[0-9a-f]{8}-pubsub$/.test(each.name)).length;
  const heard: FactData<'watchers'> = { sentinels: [], primaryName: null };
  let count = listed;
  let connection: Connection | undefined;
  try {
    const call = { timeoutMs: context.limit(answerMs), signal: context.signal };
    ({ connection } = await openDirectly(endpoint, target, call.signal, call.timeoutMs));
    const counted = listed > 0 ? null : await connection.call(['PUBSUB', 'NUMSUB', channel], call);
    if (Array.isArray(counted)) count = Number(counted[1]);
    if (Array.isArray(counted) && count === 0) return;
    const ms = Math.min(helloMs, context.remaining() / 3);
    if (Array.isArray(await connection.call(['SUBSCRIBE', channel], call)))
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
export async function listen(connection: Connection, heard: FactData<'watchers'>, count: number, until: AbortSignal) {
  const [socket, decoder] = [connection.release(), new RespDecoder()];
  socket.on('error', () => undefined);
  until.addEventListener('abort', () => socket.destroy(), { once: true });
  try {
    for await (const chunk of until.aborted ? [] : socket) {
      for (const message of decoder.push(chunk)) addHello(heard, Array.isArray(message) ? text(message[2]) : null);
      if (count > 0 && heard.sentinels.length >= count) return;
    }
  } catch {
    // What was heard until then counts.
  } finally {
    socket.destroy();
  }
}

const maxSentinels = 9;

/** Its address, ID and epoch, then the primary's name, address and epoch. Other clients may publish there too. */
function addHello(heard: FactData<'watchers'>, message: string | null | undefined): void {
  const [, host, port, name] = /^([\w.:-]{1,253}),(\d+),[0-9a-f]{40},\d+,([\w.-]{1,100}),/.exec(message ?? '') ?? [];
  if (host === undefined || name === undefined || !isAddress(host, Number(port))) return;
  const address = addressText({ host, port: Number(port) });
  heard.primaryName ??= name;
  if (!heard.sentinels.includes(address) && heard.sentinels.length < maxSentinels) heard.sentinels.push(address);
}
