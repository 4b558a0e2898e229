import { globSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { projectFolder, World } from '../../../testbed/index.ts';
import { rediscue } from './run.ts';

test.skipIf(process.env.RUN_PROGRAM)(
  'a command leaves its compiled code for the next one, which says the same',
  async () => {
    await using world = new World();
    const folder = projectFolder(world, { '.env': 'REDIS_URL=redis://127.0.0.1:99999\n' });
    const environment = { NODE_COMPILE_CACHE: join(world.folder, 'compiled') };
    const audit = async () => {
      const { status, stdout, stderr } = await rediscue(world, ['audit'], { folder, environment });
      return { status, stdout, stderr };
    };
    const first = await audit();
    expect(first).toMatchObject({ status: 1, stderr: '' });
    expect(globSync('compiled/*-audit-*', { cwd: world.folder })).not.toEqual([]);
    expect(await audit()).toEqual(first);
  },
);
