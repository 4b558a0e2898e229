import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { type Engine, eventually, freePort, Server, startEngine, type World } from '../../../../testbed/index.ts';
import { onMachineOf } from '../run/docker-compose.ts';
import { host } from './connect.ts';

/** How the container differs from one that is set up well. */
export type ContainerOptions = Pick<NonNullable<Parameters<Engine['serve']>[1]>, 'options' | 'config'> & {
  name?: string;
};

/** The machine of a container engine, where Rediscue runs. */
export interface Machine {
  engine: Engine;
  through: readonly string[];
  environment: Readonly<Record<string, string>>;
}

/** Runs on that machine, and joins a socket file to the published port. */
const forwarder = `
const net = require('node:net');
net.createServer((near) => {
  const far = net.connect(6379, '127.0.0.1');
  for (const [from, to] of [[near, far], [far, near]])
    from.on('error', () => to.destroy()).on('close', () => to.destroy()).pipe(to);
}).listen(process.argv[1]);`;

/** A server in a container. The engine has its own network, so `server` is a port here that leads to it. */
export async function startContainer(
  world: World,
  { name = 'shop-redis', ...options }: ContainerOptions,
): Promise<{ server: Server; url: string; machine: Machine }> {
  const engine = await startEngine(world);
  await engine.serve(name, options);
  const path = join(world.folder, 'redis.sock');
  const [program = '', ...words] = engine.exec;
  world.spawn(program, [...words, process.execPath, '-e', forwarder, path]);
  const listener = createServer((near) => {
    const far = connect(path);
    near.on('error', () => far.destroy()).on('close', () => far.destroy());
    far.on('error', () => near.destroy()).on('close', () => near.destroy());
    near.pipe(far).pipe(near);
  });
  const port = await freePort();
  await new Promise<void>((resolve) => listener.listen(port, host, resolve));
  world.defer(() => listener.close());
  const server = new Server(world, port, { login: { password: engine.password } });
  await eventually('the container can be reached', () => server.call('PING'));
  return { server, url: engine.url, machine: { engine, through: onMachineOf(engine), environment: engine.seen.env } };
}

export async function restartContainers({ engine }: Machine, signal: 'SIGTERM' | 'SIGKILL'): Promise<void> {
  const running = (await engine.podman('ps', '--quiet')).split('\n');
  await engine.podman('restart', '--time', signal === 'SIGKILL' ? '0' : '30', ...running);
}
