import { expect, test } from 'vitest';
import { can, listen, World } from '../../../../../../testbed/index.ts';
import { eventsOf } from './events.fixture.ts';
import type { HookEvent } from './events.ts';
import { nodeHook } from './node-hook.ts';
import { pythonHook } from './python-hook.ts';
import { rubyHook } from './ruby-hook.ts';
import { Conversation } from './strace/conversation.ts';

const list = (line: string): string => {
  const words = line.split(' ');
  return `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`;
};
const talk: [command: string, reply: string][] = [
  ['MODULE LIST', '-NOPERM\r\n'],
  ['SENTINEL get-master-addr-by-name shop', '*-1\r\n'],
  ...Array(25).fill(['SET a 1', '-OOM\r\n']),
  ['SET a 1', '+OK\r\n'],
  ['SET a 1', '-OOM\r\n'],
  ['SUBSCRIBE a b', ['subscribe a 1', 'subscribe b 2', 'message a hi'].map(list).join('')],
  ['PSUBSCRIBE c*', '-NOPERM\r\n'],
];
const commands = talk.map(([command]) => list(command)).join('');
const replies = talk.map(([, reply]) => reply).join('');

function expectPaired(events: readonly HookEvent[]): void {
  const last = Object.fromEntries(events.flatMap((each) => ('command' in each ? [[each.command, each.event]] : [])));
  expect(last).toEqual({
    'MODULE LIST': 'refused',
    'SENTINEL GET-MASTER-ADDR-BY-NAME': 'refused',
    SET: 'refused',
    SUBSCRIBE: 'replied',
    PSUBSCRIBE: 'refused',
  });
}

const python = `import socket
s = socket.create_connection(('127.0.0.1', PORT)); s.sendall(bTEXT); s.makefile().read()`;
const ruby = "require 'socket'; s = TCPSocket.new('127.0.0.1', PORT); s.write(TEXT); s.read";

test.for([
  [process.execPath, nodeHook, "require('net').connect(PORT, '127.0.0.1').resume().write(TEXT)", true],
  ['python3', pythonHook, python, true],
  ['ruby', rubyHook, ruby, can('rubyClients')],
] as const)('the hook of %s pairs replies with their commands', async ([program, hook, code, isThere], { skip }) => {
  skip(!isThere);
  await using world = new World();
  const { port } = await listen(world, (socket) => void socket.once('data', () => socket.end(replies)));
  const app = code.replace('PORT', String(port)).replace('TEXT', () => JSON.stringify(commands));
  expectPaired((await eventsOf(world, hook, [program, 'app'], { app })).events);
});

test('so does strace', () => {
  const events: HookEvent[] = [];
  const conversation = new Conversation(1, (event) => events.push(event));
  conversation.sent({ bytes: Buffer.from(commands), missing: 0 });
  conversation.received({ bytes: Buffer.from(replies), missing: 0 });
  expectPaired(events);
});
