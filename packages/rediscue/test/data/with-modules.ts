import { connect } from 'node:net';
import { listen, startServer, type World } from '../../../../testbed/index.ts';
import { encodeCommand, RespDecoder } from '../../src/redis/index.ts';

/** A server without replication. `instead` imitates a module: it gives the ordinary command that answers for it. */
export async function startWithModule(world: World, instead: (command: string[]) => string[] | null) {
  const server = await startServer(world, { config: { 'rename-command': ['PSYNC ""', 'SYNC ""'] } });
  const { port } = await listen(world, (client) => {
    const backend = connect(server.port, '127.0.0.1').on('error', () => client.destroy());
    const decoder = new RespDecoder({ replyBytes: 2 ** 20, replyValues: 2 ** 16, depth: 2 });
    backend.pipe(client).on('close', () => backend.destroy());
    client.on('data', (chunk: Buffer) => {
      try {
        for (const command of decoder.push(chunk) as Buffer[][])
          backend.write(encodeCommand(instead(command.map(String)) ?? command));
      } catch {
        client.destroy();
      }
    });
  });
  return { server, url: `redis://127.0.0.1:${port}` };
}
