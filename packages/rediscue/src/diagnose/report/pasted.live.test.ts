import { execFileSync } from 'node:child_process';
import { afterAll, describe, expect, test } from 'vitest';
import { World } from '../../../../../testbed/index.ts';
import { fix, run, type Step } from '../judge/causes/fixes/index.ts';
import { reportedFixes } from './build/fixes.ts';
import { plain } from './options.ts';
import { sample } from './sample.fixture.ts';
import { renderText } from './text.ts';

const world = new World();
afterAll(() => world.end());

describe.each([false, true])('a fix that is pasted from the text (verbose: %s)', (verbose) => {
  function pasted(...steps: Step[]): string {
    const remedies = reportedFixes([fix('Do this', steps, { verify: '' })]);
    const rootCauses = sample.rootCauses.slice(0, 1).map((root) => ({ ...root, remedies }));
    const lines = renderText({ ...sample, rootCauses }, { ...plain, verbose }).match(/^ +(printf|cat) .*/gm) ?? [];
    return execFileSync('bash', ['--norc'], { input: lines.join('\n'), cwd: world.folder, encoding: 'utf8' });
  }

  test('writes each line of a file', () => {
    const text = '[Service]\n\nReadWritePaths="/srv/my data"';
    expect(pasted({ do: 'write', file: 'data.conf', text }, run('cat', 'data.conf'))).toBe(`${text}\n`);
  });

  test('keeps the control characters of a name', () => {
    const key = "it's\ta\\n\r\n\u001b1\u202e!\n";
    expect(pasted(run('printf', '%s', key))).toBe(key);
  });

  test.each(['aba', 'abcdefghi'])('has all of the steps %s', (letters) => {
    expect(pasted(...[...letters].map((letter) => run('printf', letter)))).toBe(letters);
  });
});
