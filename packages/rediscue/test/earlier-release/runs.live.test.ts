// Version 0.1.0 had raised a memory limit, and was killed between the two steps of a change of passwords.
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { projectFolder, startServer, World } from '../../../../testbed/index.ts';
import { callInGroup, runCommand } from '../run.ts';

const saved = join(import.meta.dirname, 'runs');
const password = 'cactus';

/** The runs as they were stored, but of this server. */
function copyRuns(project: string, port: number): void {
  const here = (text: string) => text.replaceAll('6479', String(port));
  for (const run of readdirSync(saved)) {
    const folder = join(project, '.rediscue/runs', run);
    mkdirSync(folder, { recursive: true });
    for (const file of readdirSync(join(saved, run)))
      writeFileSync(join(folder, here(file)), here(readFileSync(join(saved, run, file), 'utf8')));
  }
}

test('runs of an earlier release are listed, continued and undone', async () => {
  await using world = new World();
  const server = await startServer(world, {
    config: { maxmemory: '80mb', requirepass: password, masterauth: password },
    login: { password },
  });
  const next = readFileSync(join(saved, 'rotate-passwords-1/password-default'), 'utf8');
  await server.call('ACL', 'SETUSER', 'default', `>${next}`);
  await server.call('CONFIG', 'SET', 'masterauth', next);
  const declared = `REDIS_URL=redis://:${password}@127.0.0.1:${server.port}/0\n`;
  const folder = projectFolder(world, { '.env': declared });
  copyRuns(folder, server.port);
  const run = (...words: string[]) =>
    runCommand(world, callInGroup('run', words), { folder, environment: { DOCKER_HOST: 'unix:///nonexistent' } });
  const variables = () => readFileSync(join(folder, '.env'), 'utf8');

  const { stdout } = await run('history');
  expect(stdout).toMatch(/rotate-passwords-1 .* interrupted\nraise-memory-limit-1 .* done\n/);
  const resumed = await run('resume', 'rotate-passwords-1', '--yes');
  expect(resumed, resumed.stderr).toMatchObject({ status: 0 });
  expect(variables()).toBe(declared.replace(password, next));
  expect(await run('undo', 'rotate-passwords-1', '--yes')).toMatchObject({ status: 0 });
  expect(variables()).toBe(declared);
  // One hash of a password: the old one alone is valid.
  expect(String(await server.call('ACL', 'GETUSER', 'default')).match(/[\da-f]{64}/g)).toHaveLength(1);

  expect(await run('undo', 'raise-memory-limit-1', '--yes')).toMatchObject({ status: 0 });
  expect(String(await server.call('CONFIG', 'GET', 'maxmemory'))).toBe(`maxmemory,${50 * 1024 ** 2}`);
});
