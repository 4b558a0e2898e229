import { expect, it } from 'vitest';
import { World } from '../../../../testbed/index.ts';
import { runCommand } from '../run.ts';
import { startWithModule } from './with-modules.ts';

/** DUMP of a value of the module type TSDB-TYPE. */
const dump = Buffer.from(`07814d20c1f9360f1001000900${'0'.repeat(16)}`, 'hex');

it('names the time series whose compaction rules a copy lacks', async () => {
  await using world = new World();
  const { server, url } = await startWithModule(world, ([name, key = '']) => {
    if (name === 'DUMP') return ['GET', key];
    const rules = key === 'ts:raw' ? "{'ts:hourly', 3600000, 'AVG'}" : '';
    return name === 'TS.INFO' ? ['EVAL', `return {'sourceKey', false, 'rules', {${rules}}}`, '0'] : null;
  });
  const run = async (...args: string[]) => (await runCommand(world, args)).stdout;
  const create = () => run('backup', 'create', url, '--store', 'store');
  await server.call('SET', 'ts:plain', dump);
  expect(await create()).not.toContain('compaction');
  await server.call('SET', 'ts:raw', dump);
  const named = /compaction rules.*1 time series \(ts:raw\)/s;
  expect(await create()).toMatch(named);
  expect(await run('backup', 'restore', 'latest', '--store', 'store', '--dir', 'new', '--dry-run')).toMatch(named);
  expect(await run('keys', 'delete', 'ts:*', url, '--yes')).toMatch(/compaction rules of 1 time series/);
});
