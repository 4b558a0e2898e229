import { execFileSync } from 'node:child_process';

/** The files that differ from where this branch left main, and the new ones. Without a main: from the last commit. */
export function changedFiles(folder = '.'): string[] {
  const git = (...args: string[]): string => execFileSync('git', args, { cwd: folder, encoding: 'utf8' });
  const [main] = git('for-each-ref', '--format=%(refname)', 'refs/heads/main', 'refs/remotes/origin/main').split('\n');
  const base = main ? git('merge-base', main, 'HEAD').trim() : 'HEAD';
  const names = git('diff', '-z', '--name-only', base) + git('ls-files', '-z', '--others', '--exclude-standard');
  return names.split('\0').filter((name) => name !== '');
}
