import { basename } from 'node:path/posix';
import { asObject, parseJson } from '../../../../common/json.ts';
import { isForeign, isOwnSource } from '../path-kinds.ts';
import { isWithin } from '../project/app-root.ts';
import { searchedOnce } from '../project/cached-search.ts';
import type { Files } from '../reading.ts';
import { type LoadCall, loadCallsIn } from './load-calls.ts';

/** What loads env files for the app in a folder. */
export interface Loaders {
  /** The calls of each source file that has some. */
  sources: LoadCall[][];
  /** The names of the files that each command or unit passes, with `*` for a part that is computed. */
  commands: string[][];
}

const sourceFile = /\.(?:py|[cm]?[jt]sx?|rb|php|go|rs|java|kt)$/;
/** A tool reads this, and the app doesn't. */
const toolFile = /(?:^|\/)(?:prisma|drizzle|playwright|cypress|vitest|jest)\.config\.\w+$/;
/** Each line of these starts a program of its own. */
const commandList = /(?:^|\/)(?:package\.json|Makefile|Procfile[^/]*|justfile|Taskfile\.ya?ml|Dockerfile[^/]*)$/;
const startFile = /\.(?:sh|service)$/;

const passing = /(?:--env-file(?:-if-exists)?["', =]+|EnvironmentFile=-?|(?:^|[\s;"])(?:source|\.) ["']?)[^\s"'&|;]+/g;
const fileName = /[\w.*-]*\.env(?![a-z])[\w.*-]*/g;

/** Commands that load the file of an environment and `.env`: dotenv-cli's `-c`, dotenvx, AdonisJS and Nx. */
const cascading = /\bdotenv\b(?:(?! -- ).)* -c\b|\bdotenvx\b.* --convention\b|\bace serve\b|\bnx (?:serve|run)\b/;
/** Bun does that for three environments, unless it is given files. */
const byBun = /\bbun (?!.*-env-file)(?:run |--\w+ )*[\w./-]+\.[cm]?[jt]sx?\b/;
/** The second half of `a || b` or of `if …; then a; else b; fi`. */
const otherBranch = /; *(?:else|elif)\b|(?<=(?:source|\.) \S+ (?:2>\S+ )?)\|\|(?= *(?:source|\.) )/g;

function passedIn(command: string): string[] {
  // Compose's own `--env-file` only fills in its file.
  if (/\bcompose\b/.test(command)) return [];
  const line = command.replace(/\$\{[^}]*\}|\$\([^)]*\)|\$\w+|%i/g, '*');
  // What a build loads doesn't reach the command after it, if that is given a file.
  const parts = line.split('&&');
  const given = parts.findIndex((part) => part.search(fileName) >= 0);
  const started = parts.slice(Math.max(0, given)).join('&&');
  if (cascading.test(started)) return ['.env', '.env.local', '.env.*'];
  const ofTool = /\b(?:dotenvx?|env-cmd) (?:(?! -- )[^&|;])*/.exec(line)?.[0] ?? '';
  const names = [ofTool, ...(line.match(passing) ?? [])].flatMap((each) => each.match(fileName) ?? []);
  if (byBun.test(started)) return [...names, '.env', '.env.local', '.env.development', '.env.production', '.env.test'];
  const isPreloaded = /\bdotenv\/config\b/.test(line) && !/dotenv_config_path/i.test(line);
  return isPreloaded || (names.length > 0 && /\b(?:vite|astro)\b/.test(started)) ? [...names, '.env'] : names;
}

/** The scripts of a package.json, one on each line. Its other parts start nothing. */
function scriptsIn(text: string): string {
  const parsed = parseJson(text);
  return parsed === null ? text : Object.values(asObject(asObject(parsed).scripts)).join('\n');
}

function commandsIn(path: string, text: string): string[][] {
  const commands = basename(path) === 'package.json' ? scriptsIn(text) : text;
  const written = commands.replace(/\\\r?\n/g, ' ').replace(/^\s*#.*/gm, '');
  const lines = written.replace(otherBranch, '\nelse ').split('\n');
  const passed = lines.map(passedIn);
  // A script with branches may read one file or another.
  const isOne = startFile.test(path) && !lines.some((line) => /^\s*(?:else|elif|case)\b/.test(line));
  return (isOne ? [passed.flat()] : passed).filter((names) => names.length > 0);
}

/** Commands in the folders above count too, as in a workspace. */
export const loadersIn = searchedOnce((folder: string, files: Files): Loaders => {
  const sources = files.paths.filter(
    (path) => sourceFile.test(path) && isWithin(path, folder) && isOwnSource(path) && !toolFile.test(path),
  );
  const starters = files.paths.filter(
    (path) =>
      (commandList.test(path) || startFile.test(path)) &&
      !isForeign(path) &&
      (isWithin(path, folder) || path === basename(path)),
  );
  // This variable moves the file that `dotenv/config` loads.
  const isMoved = starters.some((path) => /dotenv_config_path/i.test(files.text(path) ?? ''));
  const asStarted = (call: LoadCall): LoadCall =>
    isMoved && call.isDefault ? { names: call.names, isDefault: true, isCertain: false } : call;
  return {
    sources: sources.map((path) => loadCallsIn(files.text(path) ?? '').map(asStarted)).filter(({ length }) => length),
    commands: starters.flatMap((path) => commandsIn(path, files.text(path) ?? '')),
  };
});
