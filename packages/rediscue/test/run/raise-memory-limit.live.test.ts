import { afterAll, expect, test } from 'vitest';
import { can, capabilities, projectFolder, serverBinary, startServer, World } from '../../../../testbed/index.ts';
import { runCommand } from '../run.ts';
import { Site } from '../watch/site.ts';

if (!can('namespaces')) console.warn(`skipped: ${capabilities.namespaces.how}`);

const world = new World('rediscue-raise-');
afterAll(() => world.end());

test.skipIf(!can('namespaces'))('a full stack gets a limit that lasts, and only where it needs one', async () => {
  const project = new Site(world).project('shop', {});
  project.write(
    'rediscue.yaml',
    `${project.settings}stack:\n  server: ${serverBinary}\n  directives:\n    maxmemory: 64mb\n`,
  );
  const text = async (line: string) => (await project.command(...line.split(' '))).stdout.replaceAll(/\s+/g, ' ');
  await text('up --detach');

  await text('cli --admin CONFIG SET maxmemory 1mb');
  const lowered = await text('diagnose');
  expect(lowered).toMatch(/Set the limit back to the stack's 64 MiB.* rediscue up --detach/);
  expect(lowered).not.toContain('raise-memory-limit');
  const plan = await text('run raise-memory-limit --dry-run');
  expect(plan.match(/maxmemory: .*? → \S+ \w+/g)).toEqual(['maxmemory: 1.0 MiB → 16 MiB']);
  expect(plan).toContain('rediscue config apply maxmemory=64mb');
  await text('up --detach --yes');
  expect(await text('diagnose -v')).not.toMatch(/memory\/full|config\/drift/);

  await text('cli --admin SETRANGE big 70000000 x');
  const full = await text('diagnose');
  expect(full).toMatch(/add `maxmemory: \d+mb` to `stack.directives`.* Without that edit, a restart undoes/);
  expect(await text('run raise-memory-limit --dry-run')).toContain('Raise the memory limit of 3 servers');
  await text('down --yes');
});

test.skipIf(!can('namespaces'))("a lowered limit of a single node isn't kept below the stack's", async () => {
  const project = new Site(world).project('single', {});
  project.write(
    'rediscue.yaml',
    `${project.settings}stack:\n  server: ${serverBinary}\n  topology: standalone\n  directives:\n    maxmemory: 64mb\n`,
  );
  const text = async (line: string) => (await project.command(...line.split(' '))).stdout.replaceAll(/\s+/g, ' ');
  await text('up --detach');
  await text('cli --admin CONFIG SET maxmemory 1mb');
  const lower = await text('run raise-memory-limit --dry-run');
  expect(lower).not.toContain('config apply');
  expect(lower).toContain("To go back to the stack's limit of 64 MiB: rediscue up --detach");
  expect(await text('run raise-memory-limit --set to=80MiB --dry-run')).toContain('config apply maxmemory=80mb');
  await text('down --yes');
});

test("a user that may not read settings gets no plan, and isn't offered one", async () => {
  const server = await startServer(world);
  const client = await server.client();
  await client.call('SETRANGE', 'big', '4000000', 'x');
  await client.call('CONFIG', 'SET', 'maxmemory', '2mb');
  await client.call('ACL', 'SETUSER', 'default', '-config');
  const folder = projectFolder(world, { '.env': `REDIS_URL=redis://127.0.0.1:${server.port}\n` });
  const plan = await runCommand(world, ['run', 'raise-memory-limit', '--dry-run'], { folder });
  expect(plan).toMatchObject({ status: 3, stderr: expect.stringContaining('REDIS_ADMIN_URL') });
  const { stdout } = await runCommand(world, ['diagnose', '--budget', '60s'], { folder });
  expect(stdout).toContain('Raise the limit');
  expect(stdout).not.toContain('let Rediscue do it');
});
