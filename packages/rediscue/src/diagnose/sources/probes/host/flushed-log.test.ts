import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { World } from '../../../../../../../testbed/index.ts';
import { encodeCommands } from '../../../../redis/index.ts';
import { checkAof } from '../../../../redis/rdb/index.ts';
import { flushIn } from './flushed-log.ts';

it('finds the last command that deleted everything, unless a restore of ours sent it', async () => {
  await using world = new World();
  const flushed = async (...commands: string[]) => {
    const log = encodeCommands(commands.map((command) => command.split(' ')));
    writeFileSync(join(world.folder, 'appendonly.aof'), log);
    return flushIn((await checkAof({ directory: world.folder, isSingle: true })).parts);
  };
  const sizeOf = (command: string) => encodeCommands([command.split(' ')]).length;
  const set = 'SET a 1';
  expect(await flushed(set, 'SET FLUSHALL 1')).toBeNull();
  expect(await flushed(set, set, 'flushall ASYNC', set)).toEqual({
    command: 'FLUSHALL',
    bytesBefore: 2 * sizeOf(set),
    bytesAfter: sizeOf(set),
    count: 1,
  });
  expect(await flushed(set, 'FLUSHALL', set, 'FLUSHDB')).toMatchObject({
    command: 'FLUSHDB',
    bytesBefore: sizeOf(set),
    count: 2,
  });
  const databases = await flushed('SELECT 0', set, set, 'SELECT 3', set, 'SELECT 0', set, 'SELECT 3', 'FLUSHDB');
  expect(databases?.database).toEqual({ number: 3, bytesBefore: sizeOf(set) });
  expect(await flushed(set, 'FLUSHALL', 'flushALL ASYNC', set)).toBeNull();
});
