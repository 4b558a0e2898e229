import { expect, test } from 'vitest';
import { projectFolder, startServer, World } from '../../../../testbed/index.ts';
import { runCommand } from '../run.ts';

test("with --yes, a plan's warnings are in the text and in JSON", async () => {
  await using world = new World();
  const server = await startServer(world, { config: { save: '3600 1', user: 'cron on >secret ~* +get +set' } });
  await server.call('SET', 'order', 'paid');
  const folder = projectFolder(world, { '.env': `REDIS_URL=redis://127.0.0.1:${server.port}\n` });
  const options = { folder, environment: { DOCKER_HOST: 'unix:///nonexistent' } };
  const run = async (line: string): Promise<string> =>
    (await runCommand(world, [...line.split(' '), '--yes'], options)).stdout;
  const warnings = async (line: string): Promise<string> => String(JSON.parse(await run(`${line} --json`)).warnings);
  expect(await run('config apply save= --accept-data-loss')).toMatch(/^ {2}! .*restart/);
  expect(await warnings('acl apply cron -set --observe 0s')).toContain('No client of cron was seen');
  expect(await warnings('run stop-writes')).toContain('lasts through a restart');
  await run('config apply min-replicas-to-write=0');
  expect(await run('undo')).toMatch(/^ {2}! .*will refuse writes/);
});
