import type { ClientOptions, WebSocket } from 'ws';

/** A server that doesn't close the connection after a close frame is not waited for. */
const closeTimeout = 50;

/** Begins to open a WebSocket. It follows no redirect. `ws` is loaded only now: most diagnoses need none. */
export async function newWebSocket(url: URL, protocols: string[], options: ClientOptions): Promise<WebSocket> {
  const { WebSocket } = await import('ws');
  // The types of `ws` lack `closeTimeout`.
  return new WebSocket(url, protocols, { ...options, perMessageDeflate: false, closeTimeout } as ClientOptions);
}
