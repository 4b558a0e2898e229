import { expect, test } from 'vitest';
import { eventually, projectFolder, type Server, startCluster, World } from '../../../../testbed/index.ts';
import { rediscue, runCommand } from '../run.ts';

const config = { user: 'report on nopass ~* +@all', 'cluster-node-timeout': '20000' };
const changes = [
  ['acl', 'apply', 'report', 'off'],
  ['config', 'apply', 'maxmemory-samples=7'],
];

async function changesOn(node: Server): Promise<number> {
  const [users, samples] = [await node.call('ACL', 'LIST'), await node.call('CONFIG', 'GET', 'maxmemory-samples')];
  return Number(String(users).includes('user report off')) + Number(String(samples).endsWith('7'));
}

async function apply(world: World, [first]: readonly Server[], run: typeof rediscue | typeof runCommand = runCommand) {
  const folder = projectFolder(world, {
    '.env': `REDIS_URL=cluster://127.0.0.1:${first?.port}\n`,
    'rediscue.yaml': 'diagnose:\n  budget: 90s\n',
  });
  const results = [];
  for (const words of changes) results.push(await run(world, [...words, '--yes'], { folder }));
  return results;
}

test('a change reaches all 50 nodes of a cluster', { timeout: 400_000 }, async () => {
  await using world = new World();
  const { nodes } = await startCluster(world, { primaries: 50, config });
  // `runCommand` would give up before a command's two diagnoses have used their budgets.
  for (const { status, stdout, stderr } of await apply(world, nodes, rediscue)) expect(status, stdout + stderr).toBe(0);
  expect(await Promise.all(nodes.map(changesOn))).toEqual(nodes.map(() => 2));
});

test("it doesn't begin if a node is missing", async () => {
  await using world = new World();
  const { nodes } = await startCluster(world, { config });
  const gone = nodes.pop();
  await gone?.stop('SIGKILL');
  for (const { stderr } of await apply(world, nodes)) expect(stderr).toContain(`127.0.0.1:${gone?.port}`);
  expect(await Promise.all(nodes.map(changesOn))).toEqual([0, 0]);
});

test('a dead replica keeps its settings until the command is repeated', async () => {
  await using world = new World();
  const { nodes } = await startCluster(world, { replicas: 1, config: { ...config, 'cluster-node-timeout': '3000' } });
  const gone = nodes.pop() as Server;
  await gone.stop('SIGKILL');
  for (const node of nodes)
    await eventually('it has failed', async () => String(await node.call('CLUSTER', 'NODES')).includes('slave,fail '));
  const [, settings] = await apply(world, nodes);
  expect(settings).toMatchObject({ status: 1, stdout: expect.stringContaining(`:${gone.port} doesn't answer`) });
  expect(await Promise.all(nodes.map(changesOn))).toEqual(nodes.map(() => 1));
  await gone.start();
  for (const node of nodes)
    await eventually('it is back', async () => !String(await node.call('CLUSTER', 'NODES')).includes('fail'));
  for (const { status, stdout, stderr } of await apply(world, nodes)) expect(status, stdout + stderr).toBe(0);
  expect(await changesOn(gone)).toBe(2);
});

test("a node that refuses to list the others isn't taken for the whole cluster", async () => {
  await using world = new World();
  const { nodes } = await startCluster(world, { config });
  const folder = projectFolder(world, { '.env': `REDIS_URL=cluster://localhost:${nodes[0]?.port}\n` });
  const run = (...words: string[]) => runCommand(world, words, { folder });
  const top = async () => JSON.parse((await run('top', '--once', '--json')).stdout);
  const naming = (what: string) =>
    expect.arrayContaining([{ what: expect.stringContaining(what), why: expect.stringContaining('+cluster|nodes') }]);
  for (const node of nodes) await node.call('ACL', 'SETUSER', 'default', '-cluster|nodes', '-cluster|myid');
  expect(await top()).toMatchObject({ servers: [{}, {}, {}], notChecked: naming('empty cluster nodes') });
  expect((await run('diagnose', '--json')).stdout).toContain('other cluster nodes');
  expect(await run('backup', 'create')).toMatchObject({ status: 0 });
  for (const { stderr } of await apply(world, nodes)) expect(stderr).toMatch(/CLUSTER\s+NODES/);
  expect(await Promise.all(nodes.map(changesOn))).toEqual([0, 0, 0]);
  for (const node of nodes) await node.call('ACL', 'SETUSER', 'default', '-cluster|slots');
  expect(await top()).toMatchObject({ servers: [{}], notChecked: naming('other nodes') });
});
