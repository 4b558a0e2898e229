import { readFileSync, statSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { decodeText } from '../../../common/files/text-file.ts';
import { callsOf, literalOf } from '../files/shell/index.ts';
import { scriptsIn } from '../files/start-command.ts';
import { recipeLines } from './makefile.ts';

/** A program that a command runs. */
export interface Call {
  /** Empty if only a run shows it. */
  path: string;
  /** The same without its folder and version. */
  program: string;
  /** A word that only a run shows is empty. */
  words: readonly string[];
  cwd: string;
  /** It is in a block of a script, and may never run. */
  isConditional: boolean;
  /** The text of the script that it is in. For make, that is the Makefile too, with the files that it includes. */
  script: string;
}

const wrappers = /^(?:sudo|env|cross-env|exec|nohup|nice|time|timeout|p?npx|bunx|dotenvx?|env-cmd|bundle)$/;
/** These are wrappers with `run`. */
const runners = /^(?:uv|poetry|pipenv|pdm|hatch|coverage)$/;
const packageManagers = /^(?:npm|yarn|pnpm|bun)$/;
const shells = /^(?:ba|da|z)?sh$/;
const verbs = /^(?:run|run-script|exec|dlx)$/;
const folderOptions = /^(?:--prefix|--cwd|--dir|--directory|-C)$/;
const valuedOptions = /^(?:-[efpuF]|--(?:package|env-file|filter|with|python|group|extra|project))$/;
/** With these programs, the same letters mean something else. */
const ownValuedOptions: readonly (readonly [program: RegExp, options: RegExp])[] = [
  [shells, /^-[a-z]*o$/i],
  [/^time$/, /^-[fo]$/],
  [/^dotenv$/, /^-[cef]$|^--file$/],
  [/^npm$/, /^(?:-w|--workspace|--package)$/],
];
/** Scripts may call each other without end. */
const maxCalls = 500;
const maxTextBytes = 2 ** 20;

/** The command, and what it runs through wrappers, scripts, package.json and make, as far as their text shows. */
export function callsIn(command: readonly string[], folder: string): Call[] {
  const calls: Call[] = [];
  const addScript = (script: unknown, { cwd, isConditional }: Call): void => {
    if (typeof script !== 'string') return;
    for (const { words, command } of callsOf(script)) {
      const line = words.map((word) => literalOf(word) ?? '');
      if (line[0] === 'cd') cwd = resolve(cwd, line[1] ?? '');
      else add(line, cwd, isConditional || command.depth > 0, script);
    }
  };
  const add = ([path, ...words]: readonly string[], cwd: string, isConditional: boolean, script = ''): void => {
    if (path === undefined || calls.length >= maxCalls) return;
    const program = basename(path).replace(/@.*|\.(?:exe|cmd)$/, '');
    const call = { path, program, words, cwd, isConditional, script };
    calls.push(call);
    const rest = afterOptions(call);
    const [first = ''] = rest;
    const home = resolve(cwd, optionValues(words, folderOptions)[0] ?? '');
    if (wrappers.test(program) || (runners.test(program) && words.includes('run'))) add(rest, cwd, isConditional);
    else if (/^python[\d.]*$/.test(program) && words.includes('-m'))
      add(words.slice(words.indexOf('-m') + 1), cwd, isConditional);
    else if (/^g?make$/.test(program)) {
      const names = [...optionValues(words, /^(?:-f|--file)$/), 'GNUmakefile', 'makefile', 'Makefile'];
      const text = names.map((name) => smallText(resolve(home, name))).find((each) => each !== null) ?? '';
      const included = [...text.matchAll(/^\s*-?include +(.+)/gm)].flatMap(([, list = '']) => list.split(' '));
      call.script = [script, text, ...included.map((name) => smallText(resolve(home, name)))].join('\n');
      const goals = words.filter((word, index) => isOperand(word, words[index - 1]));
      for (const line of recipeLines(text, goals)) addScript(line, { ...call, cwd: home });
    } else if (packageManagers.test(program)) {
      const scripts = scriptsIn(smallText(resolve(home, 'package.json')));
      if (!Object.hasOwn(scripts, first) || isForWorkspace(call, rest)) add(rest, home, isConditional);
      else for (const when of ['pre', '', 'post']) addScript(scripts[when + first], { ...call, cwd: home });
    } else if (shells.test(program))
      addScript(optionValues(words, /^-\w*c$/)[0] ?? smallText(resolve(cwd, first)), call);
    else if (path.includes('/')) {
      const text = smallText(resolve(cwd, path)) ?? '';
      if (/^#!.*sh\b/.test(text)) addScript(text, call);
    }
  };
  add(command, folder, false);
  return calls;
}

const isOperand = (word: string, previous = '', valued = valuedOptions): boolean =>
  !/^(?:-|\w+=|\d+[smh]?$)/.test(word) && !valued.test(previous) && !folderOptions.test(previous);

/** The words from the program or script that a wrapper is given. */
function afterOptions({ program, words }: Call): readonly string[] {
  const valued = ownValuedOptions.find(([name]) => name.test(program))?.[1];
  const start = words.findIndex((word, index) => isOperand(word, words[index - 1], valued) && !verbs.test(word));
  return start === -1 ? [] : words.slice(start);
}

/** The script is that of another package. Only npm takes options after the script's name. */
function isForWorkspace({ program, words }: Call, rest: readonly string[]): boolean {
  if (program !== 'npm') return optionValues(words.slice(0, -rest.length), /^(?:-F|--filter)$/).length > 0;
  return optionValues(words.slice(0, [...words, '--'].indexOf('--')), /^(?:-w|--workspace)$/).length > 0;
}

/** The values of `--name value` and `--name=value`. */
export const optionValues = (words: readonly string[], names: RegExp): string[] =>
  words.flatMap((word, index) => {
    const [name = '', ...value] = word.split('=');
    if (!names.test(name)) return [];
    return value.length > 0 ? value.join('=') : (words[index + 1] ?? []);
  });

/** Null for a large file, and for a pipe, whose content is for the app. */
export function smallText(path: string): string | null {
  try {
    const found = statSync(path);
    return found.isFile() && found.size <= maxTextBytes ? decodeText(readFileSync(path)) : null;
  } catch {
    return null;
  }
}
