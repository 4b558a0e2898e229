import { createHash } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import { tryAgainLater } from './retry-reason.ts';

/** Clients answer a close frame by closing the connection. Some never do. */
const closesWithinMs = 5000;

/** Accepts the web socket, so that a browser can read why it is closed. */
export function acceptHandshake(request: IncomingMessage, socket: Duplex): void {
  const accept = createHash('sha1')
    .update(`${request.headers['sec-websocket-key']}258EAFA5-E914-47DA-95CA-C5AB0DC85B11`)
    .digest('base64');
  const [protocol] = /^[\w.+-]+/.exec(request.headers['sec-websocket-protocol'] ?? '') ?? [];
  socket.write(
    'HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n' +
      (protocol === undefined ? '' : `Sec-WebSocket-Protocol: ${protocol}\r\n`) +
      `Sec-WebSocket-Accept: ${accept}\r\n\r\n`,
  );
}

export function sendClose(socket: Duplex, reason: string): void {
  const body = Buffer.from(`  ${reason}`);
  body.writeUInt16BE(tryAgainLater);
  end(socket, Buffer.concat([Buffer.from([0x88, body.length]), body]));
}

export function refuseHandshake(socket: Duplex, reason: string, waitMs: number): void {
  end(
    socket,
    `HTTP/1.1 503 Service Unavailable\r\nRetry-After: ${Math.ceil(waitMs / 1000)}\r\nConnection: close\r\n` +
      `Content-Type: text/plain\r\nContent-Length: ${reason.length}\r\n\r\n${reason}`,
  );
}

function end(socket: Duplex, last: Buffer | string): void {
  const timer = setTimeout(() => socket.destroy(), closesWithinMs).unref();
  socket.on('error', () => socket.destroy()).on('close', () => clearTimeout(timer));
  socket.end(last);
}
