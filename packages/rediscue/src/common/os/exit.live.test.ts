import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';

test('exit listeners run once, also while a file operation is under way', () => {
  const script = `
    import { stat, writeSync } from 'node:fs';
    import { endNow } from ${JSON.stringify(new URL('exit.ts', import.meta.url))};
    process.on('exit', () => writeSync(1, 'cleaned'));
    stat('.', () => {});
    endNow(7);`;
  const ended = spawnSync(process.execPath, ['--input-type=module', '-e', script], { encoding: 'utf8' });
  expect(ended).toMatchObject({ status: 7, stdout: 'cleaned' });
});
