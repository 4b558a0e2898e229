import { readReason } from './retry-reason.ts';

/** The part of a browser's `WebSocket` that this function uses. */
export interface BrowserSocket {
  // biome-ignore lint/suspicious/noExplicitAny: browsers, Node.js and libraries have different types of events.
  addEventListener(type: 'open' | 'close', listener: (event: any) => void): void;
  close(): void;
}

export interface Wait {
  /** Why: a code such as `network/nothing-listening`, or the number of the close frame. */
  code: string;
  waitMs: number;
}

const maxWaitMs = 30_000;
/** The application has ended the connection, or refuses this client. */
const final = [1000, 1008];

/**
 * Opens a web socket, and opens it again when it was closed: at the time that the server has given, or after growing
 * pauses. Returns a function that closes it for good.
 */
export function keepOpen(open: () => BrowserSocket, onWait: (wait: Wait) => void = () => undefined): () => void {
  let socket: BrowserSocket;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isClosed = false;
  let failures = 0;
  const connect = () => {
    socket = open();
    socket.addEventListener('open', () => {
      failures = 0;
    });
    socket.addEventListener('close', ({ code, reason }: { code: number; reason: string }) => {
      if (isClosed || final.includes(code)) return;
      failures += 1;
      const pauseMs = Math.min(maxWaitMs, 500 * 2 ** failures);
      const wait = readReason(reason) ?? { code: String(code), waitMs: pauseMs * (0.5 + Math.random() / 2) };
      timer = setTimeout(connect, wait.waitMs);
      onWait(wait);
    });
  };
  connect();
  return () => {
    isClosed = true;
    clearTimeout(timer);
    socket.close();
  };
}
