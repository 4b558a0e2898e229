import type { IncomingMessage } from 'node:http';
import { PassThrough } from 'node:stream';
import { expect, test } from 'vitest';
import { acceptHandshake } from '../../src/guards/close-frame.ts';

test('a client that asks for subprotocols gets one, or it would not read the close frame', () => {
  const socket = new PassThrough();
  acceptHandshake({ headers: { 'sec-websocket-protocol': 'graphql-ws, chat' } } as IncomingMessage, socket);
  expect(String(socket.read())).toContain('\r\nSec-WebSocket-Protocol: graphql-ws\r\n');
});
