import type { Socket } from 'node:net';
import type { Connection } from '../connection.ts';
import { encodeCommand } from '../encode.ts';
import { RedisError } from '../resp.ts';
import { replicationErrors } from './errors.ts';
import { Inflow } from './inflow.ts';
import type { Framing } from './snapshot.ts';

/**
 * A position in a server's history: its replication id, and how many bytes of its stream came before. A snapshot holds
 * the effect of exactly those; the stream continues with the next one.
 */
export interface Position {
  replicationId: string;
  offset: number;
}

export interface GreetingOptions {
  /** The position to continue from; null asks for a snapshot. The server may answer with a snapshot all the same. */
  from: Position | null;
  /**
   * Ask for nothing behind the snapshot, so that the server need not keep writes for us (since Redis 6.2; others send
   * them, and we leave).
   */
  snapshotOnly: boolean;
  /** The port that the server shows for us in INFO and ROLE. Nothing listens there. */
  shownPort: number;
  /** How long the server may be silent. It sends a sign of life each second while a snapshot is prepared. */
  silenceMs: number;
  signal: AbortSignal;
}

interface Greeting {
  socket: Socket;
  inflow: Inflow;
  position: Position;
  /** Null: the stream continues from `from`. */
  snapshot: Framing | null;
}

/** Time for the answers to what we say of ourselves. */
const answerMs = 10_000;

/** Becomes a replica of the server behind a connection that is logged in, and gives its socket to the inflow. */
export async function greet(connection: Connection, options: GreetingOptions): Promise<Greeting> {
  const { from, snapshotOnly, shownPort, signal } = options;
  const [capable] = await connection.pipeline(
    [
      ['REPLCONF', 'capa', 'eof', 'capa', 'psync2'],
      // Valkey 9 writes an older format, without TTLs of hash fields, to replicas that don't announce the same version.
      // Other servers refuse the word.
      ['REPLCONF', 'version', '255.255.255'],
      ['REPLCONF', 'listening-port', String(shownPort)],
      ...(snapshotOnly ? [['REPLCONF', 'rdb-only', '1']] : []),
    ],
    { timeoutMs: answerMs, signal },
  );
  // Versions before 2.8 do not know the command, and none of what follows.
  if (capable instanceof RedisError) throw replicationErrors.refused({ reply: capable.text });
  const socket = connection.release();
  const inflow = new Inflow(socket, options.silenceMs, signal);
  socket.write(encodeCommand(['PSYNC', from?.replicationId ?? '?', String(from === null ? -1 : from.offset + 1)]));
  try {
    const line = await lineOf(inflow);
    const full = /^\+FULLRESYNC ([0-9a-f]{40}) (\d+)$/i.exec(line);
    if (full !== null)
      return {
        socket,
        inflow,
        position: { replicationId: full[1] as string, offset: Number(full[2]) },
        snapshot: framingOf(await lineOf(inflow)),
      };
    const partial = /^\+CONTINUE(?: ([0-9a-f]{40}))?$/i.exec(line);
    // After a failover the history continues under a new id.
    if (partial !== null && from !== null)
      return { socket, inflow, position: { ...from, replicationId: partial[1] ?? from.replicationId }, snapshot: null };
    throw line.startsWith('-')
      ? replicationErrors.refused({ reply: line.slice(1) })
      : replicationErrors.unexpected({ line });
  } catch (error) {
    socket.destroy();
    throw error;
  }
}

function framingOf(line: string): Framing {
  const mark = /^\$EOF:(.{40})$/.exec(line)?.[1];
  if (mark !== undefined) return { mark: Buffer.from(mark, 'latin1') };
  const bytes = /^\$(\d{1,15})$/.exec(line)?.[1];
  if (bytes !== undefined) return { bytes: Number(bytes) };
  throw line.startsWith('-')
    ? replicationErrors.refused({ reply: line.slice(1) })
    : replicationErrors.unexpected({ line });
}

const maxLineLength = 1024;

/** One line. Empty ones before it are signs of life. */
async function lineOf(inflow: Inflow): Promise<string> {
  let text = '';
  for (;;) {
    const chunk = await inflow.read();
    if (chunk === null) throw replicationErrors.cut({ during: 'greeting', received: text.length });
    const end = chunk.indexOf(10);
    text += chunk.toString('latin1', 0, end === -1 ? chunk.length : end);
    if (text.length > maxLineLength) throw replicationErrors.unexpected({ line: printable(text) });
    if (end === -1) continue;
    inflow.unread(chunk.subarray(end + 1));
    text = text.replace(/\r$/, '');
    if (text !== '') return printable(text);
  }
}

const printable = (text: string): string => text.slice(0, 200).replace(/[^\x20-\x7e]/g, '?');
