import { once } from 'node:events';
import { createServer, type Socket } from 'node:net';
import { setImmediate } from 'node:timers/promises';
import type { Source } from './collector.ts';
import { HookEvent } from './events.ts';

const maxLineLength = 64 * 1024;

export interface HookSocket {
  /** The processes whose hooks are connected now. */
  pids(): number[];
  /** Waits until the events that were written so far have been read. */
  drain(): Promise<void>;
  close(): void;
}

/** Takes the connections of hooks, and passes their events on. */
export async function listenForHooks(
  path: string,
  openSource: () => Source,
  onPid: (pid: number) => void,
): Promise<HookSocket> {
  const sockets = new Map<Socket, number | null>();
  let activity = 0;
  const server = createServer((socket) => {
    const source = openSource();
    const read = eventReader((event) => {
      if (event.event === 'hello' && event.pid > 1) {
        sockets.set(socket, event.pid);
        onPid(event.pid);
      }
      source.send(event);
    });
    activity += 1;
    sockets.set(socket, null);
    socket.setEncoding('utf8').on('data', (text: string) => {
      activity += 1;
      read(text);
    });
    // The socket closes after an error.
    socket.on('error', () => undefined);
    socket.once('close', () => {
      sockets.delete(socket);
      source.close();
    });
  });
  await once(server.listen({ path }), 'listening');
  // Without a free descriptor, a hook is turned away, and its app goes on.
  server.on('error', () => undefined);
  return {
    pids: () => [...sockets.values()].filter((pid) => pid !== null),
    drain: async () => {
      // Each turn of the event loop accepts or reads what is waiting. An app that still runs may never fall silent.
      for (let quiet = 0, turns = 0; quiet < 3 && turns < 200; turns += 1) {
        const earlier = activity;
        await setImmediate();
        quiet = activity === earlier ? quiet + 1 : 0;
      }
    },
    close: () => {
      server.close();
      for (const socket of sockets.keys()) socket.destroy();
    },
  };
}

/** Splits text into lines, and skips each line that is no event. */
export function eventReader(onEvent: (event: HookEvent) => void): (text: string) => void {
  let rest = '';
  return (text) => {
    const lines = (rest + text).split('\n');
    rest = lines.pop() ?? '';
    // The end of a line that is too long must not pass for a line.
    if (rest.length > maxLineLength) rest = '!';
    for (const line of lines) {
      const event = line.length > maxLineLength ? null : parsed(line);
      if (event !== null) onEvent(event);
    }
  };
}

function parsed(line: string): HookEvent | null {
  try {
    return HookEvent.safeParse(JSON.parse(line)).data ?? null;
  } catch {
    return null;
  }
}
