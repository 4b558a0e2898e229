import { addressText } from '../../common/address.ts';
import { isAddress } from '../../redis/cluster-members.ts';
import { type Connection, text } from '../../redis/index.ts';
import { RespDecoder } from '../../redis/resp.ts';

interface Heard {
  sentinels: string[];
  primaryName: string | null;
}

/** Adds to `heard` until it has `count` Sentinels, or time is over. */
export async function listen(connection: Connection, heard: Heard, count: number, until: AbortSignal) {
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
function addHello(heard: Heard, message: string | null | undefined): void {
  const [, host, port, name] = /^([\w.:-]{1,253}),(\d+),[0-9a-f]{40},\d+,([\w.-]{1,100}),/.exec(message ?? '') ?? [];
  if (host === undefined || name === undefined || !isAddress(host, Number(port))) return;
  const address = addressText({ host, port: Number(port) });
  heard.primaryName ??= name;
  if (!heard.sentinels.includes(address) && heard.sentinels.length < maxSentinels) heard.sentinels.push(address);
}
