import { spawn } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { eventually, serverBinary, World } from '../../../../testbed/index.ts';
import { hasEnded, processesIn } from '../../../../testbed/replicated/index.ts';
import { ScratchServer } from './scratch-server.ts';

const { signal } = new AbortController();

test('a scratch server answers over its socket alone, and leaves nothing behind', async () => {
  await using world = new World();
  const server = await ScratchServer.prepare(serverBinary, world.folder, signal);
  expect(await server.start('maxmemory 10mb\n')).toBe(true);
  expect(String(((await server.call(['CONFIG', 'GET', 'maxmemory'])) as Buffer[])[1])).toBe('10485760');
  const [pid] = processesIn(server.folder);
  await server[Symbol.asyncDispose]();
  expect({ hasEnded: hasEnded(pid as number), left: readdirSync(world.folder) }).toEqual({ hasEnded: true, left: [] });
});

test('one that cannot start says why', async () => {
  await using world = new World();
  await using server = await ScratchServer.prepare(serverBinary, world.folder, signal);
  expect(await server.start('maxmemory much\n')).toBe(false);
  expect(await server.output()).toContain("'maxmemory much'");
});

test('it exits with the process that started it, however that exits', async () => {
  await using world = new World();
  const program = `import { ScratchServer } from ${JSON.stringify(pathToFileURL(join(import.meta.dirname, 'scratch-server.ts')).href)};
    const server = await ScratchServer.prepare(${JSON.stringify(serverBinary)}, ${JSON.stringify(world.folder)}, new AbortController().signal);
    console.log(await server.start(''), server.folder);
    setInterval(() => undefined, 1000);`;
  const child = spawn(process.execPath, ['--input-type=module', '-e', program], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  let said = '';
  child.stdout.on('data', (chunk) => {
    said += chunk;
  });
  const folder = await eventually('it runs', () => /^true (.+)\n/.exec(said)?.[1]);
  const [pid] = processesIn(folder);
  child.kill('SIGKILL');
  await eventually('nothing is left', () => hasEnded(pid as number) && !existsSync(folder));
});

test('it still cleans up when all processes with our name are killed', async () => {
  await using world = new World();
  const server = await ScratchServer.prepare(serverBinary, world.folder, signal);
  expect(await server.start('')).toBe(true);
  const pids = processesIn(server.folder);
  for (const pid of pids)
    if (readFileSync(`/proc/${pid}/cmdline`, 'utf8').includes('rediscue')) process.kill(pid, 'SIGTERM');
  expect(String(await server.call(['PING']))).toBe('PONG');
  await server[Symbol.asyncDispose]();
  expect({ haveEnded: pids.every(hasEnded), left: readdirSync(world.folder) }).toEqual({ haveEnded: true, left: [] });
});

test('a killed guard is not waited for', async () => {
  await using world = new World();
  const server = await ScratchServer.prepare(serverBinary, world.folder, signal);
  const [guard] = processesIn(server.folder);
  process.kill(guard as number, 'SIGKILL');
  await eventually('it has exited', () => hasEnded(guard as number));
  await server[Symbol.asyncDispose]();
});
