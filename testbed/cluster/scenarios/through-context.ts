import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Scenario } from '../scenario.ts';
import { Stack } from '../stack.ts';

const program = join(import.meta.dirname, '../../../packages/rediscue/bin/rediscue.js');

/** Commands with `--context`. The Sentinels have a short name here, which only resolves in a pod. */
export default (async (context) => {
  const { cluster, world, report } = context;
  const stack = await Stack.start(context);
  const cwd = join(world.folder, 'laptop');
  mkdirSync(cwd);
  const passwordFile = join(stack.folder, 'secrets/admin');
  const production = { sentinels: ['redis-sentinel:26379'], primary: 'primary', username: 'admin', passwordFile };
  writeFileSync(join(cwd, 'rediscue.yaml'), JSON.stringify({ targets: { production } }));
  const plain = (...args: string[]) => cluster.run(process.execPath, [program, ...args], { cwd });
  const rediscue = (...args: string[]) => plain(...args, '--context', 'test', '--namespace', 'redis');
  const patient = ['--yes', '--budget', '60s'];
  const writer = await stack.writer();
  await writer.stop();

  await assert.rejects(plain('keys', 'production'), /leads to no address/);
  assert.match(await rediscue('keys', 'production'), new RegExp(`${writer.keys.length} keys`));
  assert.equal(JSON.parse(await rediscue('top', 'production', '--json')).servers.length, 3);
  await rediscue('backup', 'create', 'production');
  await stack.ask(await stack.primary(), ['FLUSHALL']);
  report(await rediscue('backup', 'restore', 'latest', '--to', 'production', ...patient));
  await stack.assertNothingLost();
  // There is no app, so only the check of Redis passes.
  await assert.rejects(rediscue('verify', 'smoke', 'production'), /✔ redis /);
  const before = await stack.primary();
  report(await rediscue('drill', 'failover', '--target', 'production', ...patient));
  assert.notEqual(await stack.primary(), before);
}) satisfies Scenario;
