import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { changedFiles } from './changed.ts';

test('changed are the commits of the branch, edits and new files, but no ignored ones', () => {
  const folder = mkdtempSync(join(tmpdir(), 'changed-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const author = ['-c', 'user.name=a', '-c', 'user.email=a@example.com', '-c', 'commit.gpgsign=false'];
  const git = (...args: string[]) => execFileSync('git', [...author, ...args], { cwd: folder, stdio: 'pipe' });
  const write = (name: string, text = '') => writeFileSync(join(folder, name), text);
  const commit = () => {
    git('add', '.');
    git('commit', '-m', 'a');
  };
  git('init', '-b', 'main');
  write('.gitignore', 'ignored');
  write('edited');
  commit();
  git('switch', '-c', 'work');
  write('committed');
  commit();
  for (const name of ['edited', 'new ü', 'ignored']) write(name, 'text');
  expect(changedFiles(folder)).toEqual(['committed', 'edited', 'new ü']);
  git('branch', '-D', 'main');
  expect(changedFiles(folder)).toEqual(['edited', 'new ü']);
});
