import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, join } from 'node:path';
import { Client } from '../client.ts';
import { eventually } from '../eventually.ts';
import { freePort } from '../ports.ts';
import type { World } from '../world.ts';

/** Debian has twemproxy in /usr/sbin. The project's setup installs Kvrocks in the user's cache. */
const otherFolders = ['/usr/sbin', join(homedir(), '.cache/rediscue-tests/kvrocks/bin')];

export const findProgram = (name: 'kvrocks' | 'nutcracker'): string | undefined =>
  [...(process.env.PATH ?? '').split(delimiter), ...otherFolders].map((folder) => join(folder, name)).find(existsSync);

/** Starts the real Kvrocks, and returns its port. */
export async function startKvrocks(world: World, password: string | undefined): Promise<number> {
  const port = await freePort();
  const folder = join(world.folder, `kvrocks-${port}`);
  const file = join(folder, 'kvrocks.conf');
  mkdirSync(folder);
  const login = password === undefined ? '' : `requirepass ${password}\n`;
  writeFileSync(file, `bind 127.0.0.1\nport ${port}\ndir ${folder}\nworkers 2\n${login}`, { mode: 0o600 });
  return run(world, 'kvrocks', ['-c', file], port);
}

/** Starts the real twemproxy in front of a server, and returns its port. */
export async function startTwemproxy(world: World, to: number, password: string | undefined): Promise<number> {
  const [port, statistics] = [await freePort(), await freePort()];
  const file = join(world.folder, `twemproxy-${port}.yml`);
  const login = password === undefined ? '' : `  redis_auth: ${password}\n`;
  writeFileSync(
    file,
    `pool:\n  listen: 127.0.0.1:${port}\n  redis: true\n${login}  servers:\n    - 127.0.0.1:${to}:1\n`,
  );
  return run(world, 'nutcracker', ['-c', file, '-a', '127.0.0.1', '-s', String(statistics)], port);
}

async function run(world: World, name: 'kvrocks' | 'nutcracker', args: string[], port: number): Promise<number> {
  let output = '';
  const child = world.spawn(findProgram(name) ?? name, args, { onOutput: (text) => (output += text) });
  await eventually(`${name} answers on port ${port}`, async () => {
    if (child.exitCode !== null) throw new Error(`it exited: ${output}`);
    const client = await Client.open({ port });
    await client.quietly('PING').finally(() => client.close());
    return true;
  });
  return port;
}
