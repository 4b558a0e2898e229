import { basename } from 'node:path/posix';
import type { LoadCall } from '../dotenv/load-calls.ts';
import { loadersIn } from '../dotenv/loaders.ts';
import type { Files, FolderVariables } from '../reading.ts';
import type { Consumer } from './consumer.ts';

/** Whether an app that loads one env file also loads another. */
export type Together = 'yes' | 'no' | 'unknown';

/** An env file of an app. `found` is missing if a command, a unit or a compose file passes it. */
export interface EnvFile {
  file: string;
  found?: Pick<FolderVariables, 'folder' | 'variant' | 'readBy'>;
}

/** The env files among the variables of an app. */
export function envFilesGiven({ given }: Consumer): EnvFile[] {
  const all = given.flatMap(({ origin, found }) =>
    origin.kind === 'env-file' ? { file: origin.file, ...(found && { found }) } : [],
  );
  return all.filter(({ file, found }) => !found || !all.some((other) => other.file === file && !other.found));
}

/** Null for `.env`, `.env.local` and the others that are for all environments. */
const variantOf = ({ found }: EnvFile): string | null => (found?.variant === 'local' ? null : (found?.variant ?? null));

/** The app loads this file for sure: it is passed, or it is that of the environment that is checked. */
export const isChosen = (own: EnvFile, other: EnvFile): boolean =>
  !own.found || (other.found !== undefined && variantOf(own) !== null);

export function loadedTogether(one: EnvFile, another: EnvFile, consumer: Consumer, files: Files): Together {
  const [chosen, other] = isChosen(one, another) ? [one, another] : [another, one];
  if (!other.found || (chosen.found && variantOf(chosen) === variantOf(other))) return 'yes';
  // Frameworks such as Next.js load the file of their mode together with `.env`.
  const { readBy } = chosen.found ?? other.found;
  const isCascade = readBy.mode !== undefined || readBy.name === 'dotenv-flow';
  if (isCascade && readBy.name !== 'Vite') return 'yes';
  const { sources, commands } = loadersIn(consumer.folder, files);
  const passing = commands.filter((names) => has(names, chosen));
  // Vite isn't part of a server that a command starts with an env file.
  if (isCascade && passing.length === 0) return 'yes';
  const isBeside = other.found.folder === consumer.folder;
  const inSource = (calls: readonly LoadCall[]): Together => {
    const own = calls.filter(({ names }) => names === null || has(names, other));
    const ofChosen = calls.filter(({ names }) => names && has(names, chosen));
    const runsToo = ({ isCertain, condition }: LoadCall): boolean =>
      isCertain || (!!condition && ofChosen.length > 0 && ofChosen.every((each) => each.condition === condition));
    if (own.some((call) => call.names && runsToo(call) && (isBeside || !call.isDefault))) return 'yes';
    return own.length === 0 ? 'no' : 'unknown';
  };
  // Node.js itself and its command-line loaders read only the files that they are given.
  const loadsNothing = sources.length === 0 && /^(?:Node\.js|dotenv-expand)$/.test(readBy.name);
  const byCode = loadsNothing ? 'no' : agreed(sources.map(inSource));
  const byCommands = passing.map((names) => (has(names, other) ? 'yes' : byCode));
  if (!chosen.found) {
    // A container only has the env files that its libraries read, so they count unless its code says otherwise.
    if (consumer.runs !== 'host') return byCode === 'no' && !byCommands.includes('yes') ? 'no' : 'yes';
    return byCode === 'yes' || byCommands.length === 0 ? byCode : agreed(byCommands);
  }
  const loading = sources.filter((calls) => calls.some(({ names }) => names && has(names, chosen)));
  // The code may load the one file, and a command or another module the other.
  const isElsewhere = byCode !== 'no' || commands.some((names) => has(names, other));
  const bySources = loading.map(inSource).map((each) => (each === 'no' && isElsewhere ? 'unknown' : each));
  return agreed([...byCommands, ...bySources]);
}

/** Several ways to start an app only tell something if they agree. */
const agreed = ([first = 'unknown', ...others]: readonly Together[]): Together =>
  others.every((each) => each === first) ? first : 'unknown';

/** A computed name, as in `.env.*`, stands for the file of an environment. */
function has(names: readonly string[], own: EnvFile): boolean {
  const name = basename(own.file);
  const isOfEnvironment = own.found ? variantOf(own) !== null : !/^\.env(?:\.local)?$/.test(name);
  return names.some((each) => {
    if (!isOfEnvironment) return each === name;
    const pattern = each.replaceAll('.', '\\.').replaceAll('*', '.*');
    return new RegExp(`^${pattern}(?:\\.local)?$`).test(name);
  });
}
