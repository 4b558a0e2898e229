import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { expect, test } from 'vitest';
import { listen, World } from '../../../../testbed/index.ts';
import { ConnectionLost } from './connection.ts';
import { isUnknownCommand } from './errors/reply.ts';
import { ReopeningConnection } from './reopening-connection.ts';
import { RespDecoder } from './resp.ts';

const options = { timeoutMs: 30_000 };

/** A server that repeats each command, and hangs up where it is told to. Like twemproxy, it drops unsent replies. */
async function connectionTo(world: World, hangsUp: (command: string, connection: number) => boolean, pong = 'PONG') {
  const received: string[][] = [];
  const { port } = await listen(world, (socket) => {
    const own: string[] = [];
    const number = received.push(own);
    const decoder = new RespDecoder();
    socket.on('error', () => undefined);
    socket.on('data', (chunk: Buffer) => {
      const commands = (decoder.push(chunk) as Buffer[][]).map((words) => words.join(' '));
      own.push(...commands);
      if (commands.some((command) => hangsUp(command, number))) socket.end();
      else socket.write(commands.map((command) => `+${command === 'PING' ? pong : command}\r\n`).join(''));
    });
  });
  const open = async (): Promise<Socket> => {
    const socket = connect(port, '127.0.0.1');
    await once(socket, 'connect');
    return socket;
  };
  const connection = new ReopeningConnection(await open(), open);
  world.defer(() => connection.close());
  return { connection, received };
}

test('a command at which a proxy hangs up is refused, and the others go on in the same session', async () => {
  await using world = new World();
  const { connection, received } = await connectionTo(world, (command) => /^(ROLE|CONFIG)/.test(command));
  await connection.pipeline(
    [
      ['AUTH', 'secret'],
      ['SELECT', '1'],
      ['SELECT', '2'],
    ],
    options,
  );
  const [first, second] = await Promise.all([
    connection.pipeline([['GET', 'a'], ['ROLE'], ['TIME']], options),
    connection.pipeline(
      [
        ['CONFIG', 'GET', '*'],
        ['GET', 'b'],
      ],
      options,
    ),
  ]);
  expect([...first, ...second].map((reply) => (isUnknownCommand(reply) ? 'refused' : reply))).toEqual([
    'GET a',
    'refused',
    'TIME',
    'refused',
    'GET b',
  ]);
  const [role, written] = await connection.pipeline([['ROLE'], ['SET', 'a', '1']], options);
  expect([isUnknownCommand(role), written]).toEqual([true, 'SET a 1']);
  expect(received.at(-1)).toEqual(['PING', 'AUTH secret', 'SELECT 2', 'GET b', 'SET a 1']);
});

test.each<[string, string[][][], (command: string, connection: number) => boolean, number]>([
  ['it happens once', [[['INFO']]], (_, connection) => connection === 1, 2],
  ['the server hangs up at everything', [[['INFO']]], () => true, 2],
  ['it is at a read', [[['GET', 'a']]], () => true, 1],
  ['a write was under way', [[['INCR', 'a'], ['INFO']]], (command) => command === 'INFO', 1],
  ['a transaction is open', [[['MULTI']], [['INFO']]], (command) => command === 'INFO', 1],
])('a loss stays a loss if %s', async (_, batches, hangsUp, connections) => {
  await using world = new World();
  const { connection, received } = await connectionTo(world, hangsUp);
  for (const batch of batches.slice(0, -1)) await connection.pipeline(batch, options);
  await expect(connection.pipeline(batches.at(-1) ?? [], options)).rejects.toBeInstanceOf(ConnectionLost);
  expect(connection.lost).not.toBeNull();
  expect(received).toHaveLength(connections);
});

test("a program that doesn't answer PING as Redis does gets no password", async () => {
  await using world = new World();
  const { connection, received } = await connectionTo(world, (command) => command === 'INFO', 'hello');
  await connection.call(['AUTH', 'secret'], options);
  await expect(connection.call(['INFO'], options)).rejects.toBeInstanceOf(ConnectionLost);
  expect(received[1]).toEqual(['PING']);
});
