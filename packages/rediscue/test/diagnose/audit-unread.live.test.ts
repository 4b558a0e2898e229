import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { projectFolder, World } from '../../../../testbed/index.ts';
import { runCommand } from '../run.ts';

const compose = 'services:\n  redis:\n    image: redis:8\n';

test.each([
  ['too long for a compose file', 20_000],
  ['too long for any file', 50_000],
])("audit doesn't pass a file that is %s, unless it is left out", async (_, lines) => {
  await using world = new World();
  const folder = projectFolder(world, {
    '.env': 'REDIS_URL=redis://localhost:6379\n',
    'big/compose.yaml': compose + '# This only makes it longer.\n'.repeat(lines),
  });
  const audit = (...words: string[]) => runCommand(world, ['audit', ...words], { folder });
  expect(await audit()).toMatchObject({ status: 3, stdout: expect.stringContaining('big/compose.yaml') });
  expect(await audit('.env')).toMatchObject({ status: 0 });
  expect(await audit('--fail-on', 'never')).toMatchObject({ status: 0 });
  writeFileSync(join(folder, 'rediscue.yaml'), 'audit:\n  ignore: [big]\n');
  expect(await audit()).toMatchObject({ status: 0 });
});
