import type { Server, Socket } from 'node:net';
import type { WebSocket } from 'ws';
import { listenPrivately } from '../../../../common/network/private-port.ts';
import { deadline } from '../../../../common/time/deadline.ts';
import type { Api } from './api.ts';

/**
 * The subprotocol of `pods/portforward` over WebSocket: each message begins with its channel, 0 for data and 1 for
 * errors.
 */
const protocol = 'v4.channel.k8s.io';
const dataChannel = 0;
const errorChannel = 1;
/** The close code of RFC 6455. */
const normalEnd = 1000;
/** How long the node may take to notice that nothing listens in the pod. */
const refusalMs = 1500;

/** The state of a pod's port, as the node reports it. */
export type PortState = 'open' | 'refused' | { failed: string };

interface Handlers {
  data(payload: Buffer): void;
  error(message: string): void;
  close(): void;
}

/** Opens a stream to one port of a pod. Each channel first sends the port number. Throws ClusterFault. */
async function openStream(
  api: Api,
  namespace: string,
  pod: string,
  port: number,
  handlers: Handlers,
): Promise<WebSocket> {
  const path = `/api/v1/namespaces/${encodeURIComponent(namespace)}/pods/${encodeURIComponent(pod)}/portforward`;
  const stream = await api.openSocket(`${path}?ports=${port}`, protocol);
  const greeted = new Set<number>();
  stream.on('message', (payload: Buffer) => {
    const channel = payload[0];
    if (channel !== dataChannel && channel !== errorChannel) return;
    // Two bytes with the port number, once for each channel.
    if (!greeted.has(channel)) {
      greeted.add(channel);
      if (payload.length === 3 && payload.readUInt16LE(1) === port) return;
    }
    if (channel === dataChannel) handlers.data(payload.subarray(1));
    else handlers.error(payload.subarray(1).toString('utf8'));
  });
  stream.on('close', handlers.close);
  stream.resume();
  return stream;
}

const onDataChannel = (payload: Buffer): Buffer => Buffer.concat([Buffer.of(dataChannel), payload]);

/**
 * Whether something listens on a port of a pod. Without TLS this sends an inline `PING`, which Redis always answers.
 * Throws ClusterFault.
 */
export async function portState(
  api: Api,
  { namespace, pod, port, isPlain }: { namespace: string; pod: string; port: number; isPlain: boolean },
  signal: AbortSignal,
): Promise<PortState> {
  let done: (state: PortState) => void = () => undefined;
  const state = new Promise<PortState>((resolve) => {
    done = resolve;
  });
  const stream = await openStream(api, namespace, pod, port, {
    data: () => done('open'),
    error: (message) => done(/connection refused/i.test(message) ? 'refused' : { failed: brief(message) }),
    // A program that closes the connection without an answer does listen, but expects something else.
    close: () => done('open'),
  });
  // Silence is no refusal: with TLS the server waits for us, and a stopped server is silent too.
  const limit = deadline(refusalMs, () => done('open'));
  const onAbort = () => done('open');
  signal.addEventListener('abort', onAbort, { once: true });
  if (isPlain) stream.send(onDataChannel(Buffer.from('PING\r\n')));
  const found = await state;
  limit.clear();
  signal.removeEventListener('abort', onAbort);
  stream.close(normalEnd);
  return found;
}

/** Throws ClusterFault unless the API forwards ports of this pod. */
export async function checkForwarding(api: Api, namespace: string, pod: string, port: number): Promise<void> {
  const ignore = () => undefined;
  (await openStream(api, namespace, pod, port, { data: ignore, error: ignore, close: ignore })).close(normalEnd);
}

const brief = (message: string): string =>
  message
    .replace(/^error forwarding port \d+ to pod [^:]*: /, '')
    .replace(/\s+/g, ' ')
    .slice(0, 200);

/** A loopback port for this user that is connected to a port of a pod, until it is closed. */
export class Forward {
  readonly #api: Api;
  readonly #server: Server;
  readonly #sockets = new Set<Socket>();
  readonly port: number;

  private constructor(api: Api, server: Server, port: number) {
    this.#api = api;
    this.#server = server;
    this.port = port;
  }

  static async open(api: Api, namespace: string, pod: string, port: number): Promise<Forward> {
    const server = await listenPrivately((socket) => void forward.#carry(socket, namespace, pod, port));
    const address = server.address();
    const forward: Forward = new Forward(
      api,
      server,
      typeof address === 'object' && address !== null ? address.port : 0,
    );
    return forward;
  }

  close(): void {
    this.#server.close();
    for (const socket of this.#sockets) socket.destroy();
  }

  async #carry(socket: Socket, namespace: string, pod: string, port: number): Promise<void> {
    this.#sockets.add(socket);
    socket.pause();
    let stream: WebSocket | null = null;
    socket.on('close', () => {
      this.#sockets.delete(socket);
      stream?.close(normalEnd);
    });
    try {
      stream = await openStream(this.#api, namespace, pod, port, {
        data: (payload) => {
          if (socket.destroyed || socket.write(payload)) return;
          stream?.pause();
          socket.once('drain', () => stream?.resume());
        },
        // Clients see the same: the connection is closed.
        error: () => socket.resetAndDestroy(),
        close: () => socket.end(),
      });
    } catch {
      socket.resetAndDestroy();
      return;
    }
    const opened = stream;
    if (socket.destroyed) return opened.close(normalEnd);
    socket.on('data', (payload: Buffer) => {
      socket.pause();
      opened.send(onDataChannel(payload), () => socket.resume());
    });
    socket.resume();
  }
}
