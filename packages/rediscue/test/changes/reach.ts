// Whether a command has put a secret or data where `git add -A`, or a build with `COPY . .`, would take it.
import { execFileSync } from 'node:child_process';
import { appendFileSync, existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, matchesGlob, relative } from 'node:path';
import type { Outcome } from './outcome.ts';
import type { Stage } from './stage.ts';

const git = (folder: string, ...words: string[]): string[] =>
  execFileSync('git', ['-c', 'safe.directory=*', ...words], { cwd: folder, encoding: 'utf8' }).split('\0');

const filesIn = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => relative(folder, join(parentPath, name)))
    .filter((file) => !file.startsWith('.git/'));

/** As Docker reads a `.dockerignore`: from the context's root, and the last rule that fits a file or its folder wins. */
export function isInBuild(file: string, rules: readonly string[]): boolean {
  // A glob's `*` leaves out names with a leading dot, and Docker's doesn't.
  const plain = (path: string) => path.replaceAll(/(^|\/)\./g, '$1_dot_');
  const fits = (rule: string) => {
    const pattern = plain(rule.replace(/^!?\/?/, '').replace(/\/$/, ''));
    return matchesGlob(plain(file), pattern) || matchesGlob(plain(file), `${pattern}/**`);
  };
  return rules.findLast((rule) => /^[^#\s]/.test(rule) && fits(rule))?.startsWith('!') ?? true;
}

/** Passwords that Rediscue makes, and snapshots. */
const newSecret = /(?<![#\w])[\da-f]{64}\b|^(REDIS|VALKEY)\d{3}/;

/**
 * Makes the project a repository with a Dockerfile, which keeps its own secrets and its servers out of both. The result
 * checks it after a command.
 */
export function watchReach(stage: Stage, outcome: Outcome): (line: string) => void {
  const { folder } = stage;
  const isOfChecker = (name: string) => !/^(compose\.ya?ml|rediscue\.yaml|\.rediscue|\.\w+ignore)$/.test(name);
  const own = [...readdirSync(folder).filter(isOfChecker), 'killed.resp'];
  for (const file of ['.gitignore', '.dockerignore']) appendFileSync(join(folder, file), `\n${own.join('\n')}\n`);
  appendFileSync(join(folder, 'Dockerfile'), 'FROM scratch\nCOPY . .\n');
  git(folder, 'init', '--quiet', '--template=');
  const passwords = [stage.password, stage.options.password].filter((each) => each !== null);
  const hasSecret = (file: string) => {
    const text = existsSync(join(folder, file)) ? readFileSync(join(folder, file), 'latin1') : '';
    return newSecret.test(text) || passwords.some((password) => text.includes(password));
  };
  const known = new Set(filesIn(folder).filter((file) => !own.includes(file.split('/')[0] ?? '') && hasSecret(file)));
  return (line) => {
    const rules = readFileSync(join(folder, '.dockerignore'), 'utf8').split('\n');
    const reaches = {
      git: git(folder, 'ls-files', '-z', '--others', '--exclude-standard').filter((file) => /[^/]$/.test(file)),
      'a build': filesIn(folder).filter((file) => isInBuild(file, rules)),
    };
    for (const [taker, files] of Object.entries(reaches))
      for (const file of files.filter((each) => !known.has(each) && hasSecret(each))) {
        known.add(file);
        outcome.fail('harm', `After ${line}, ${taker} would take the secret or the data in ${file}`);
      }
  };
}
