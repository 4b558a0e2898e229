import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { World } from '../../../../../../testbed/index.ts';
import { followLogs } from './log-files.ts';

test.each(['a', 'w'])('reads what an app logs to a file that it opens with the flag %s', async (flag) => {
  await using world = new World();
  writeFileSync(join(world.folder, 'app.log'), '10:00 error\n');
  const read = followLogs(world.folder);
  writeFileSync(join(world.folder, 'app.log'), '10:05 error\n', { flag });
  expect(read().texts).toEqual([{ file: 'app.log', text: '10:05 error\n' }]);
});
