import { resolve } from 'node:path';
import { parseDotenv } from '../files/dotenv/parse.ts';
import { type Call, callsIn, optionValues, smallText } from './calls.ts';
import type { Launch } from './mechanism.ts';

/** The variables that load hooks, each with the options that must not reach a program that only starts the app. */
const hookVariables = {
  NODE_OPTIONS: /(?:^|\s)(?:-r|--(?:experimental-)?(?:require|import|loader|permission|inspect))/,
  PYTHONPATH: null,
  RUBYOPT: /(?:^|\s)-?r/,
};

/**
 * An env file doesn't replace a variable that is set, so a hook would hide the app's own value. `values` are those to
 * set in advance. Where that could change what runs, the variable has to stay `unset`, and loads no hook.
 */
export function hookVariablesInFiles({ command, environment }: Launch, cwd: string) {
  const calls = callsIn(command, cwd);
  const assignments = assignmentsIn(calls, environment);
  const values: Record<string, string> = {};
  const unset: string[] = [];
  for (const [name, onlyForApp] of Object.entries(hookVariables)) {
    const [first, ...others] = assignments.filter((each) => each.name === name);
    if (environment[name] !== undefined) continue;
    // The same goes for a default in a Makefile or a script.
    const hasDefault = calls.some(({ script }) => new RegExp(`\\b${name}\\s*\\?=|\\{${name}:?[-=][^}]`).test(script));
    if (hasDefault) unset.push(name);
    if (hasDefault || first === undefined) continue;
    const { value, call } = first;
    // Loaders differ in which file wins, and in what these characters mean.
    const isCertain = !call.isConditional && !/[$#\\]/.test(value) && others.every((each) => each.value === value);
    const isDirect = call === calls[0] && call.program === 'node';
    if (isCertain && (isDirect || !onlyForApp?.test(value))) values[name] = value;
    else unset.push(name);
  }
  return { values, unset };
}

export const assignmentsIn = (calls: readonly Call[], environment: Launch['environment']) =>
  calls.flatMap((call) =>
    envFilesOf(call, environment)
      .flatMap((file) => parseDotenv(smallText(resolve(call.cwd, file)) ?? ''))
      .map((assignment) => ({ ...assignment, call })),
  );

/** The files that a program loads before the app starts. */
function envFilesOf({ program, words }: Call, { UV_ENV_FILE }: Launch['environment']): string[] {
  if (/^dotenvx?$/.test(program)) {
    const own = words.includes('--') ? words.slice(0, words.indexOf('--')) : words;
    const files = optionValues(own, /^(?:-[ef]|--(?:env-)?file)$/).flatMap((list) => list.split(','));
    return files.length > 0 ? files : ['.env'];
  }
  if (!/^(?:node|nodemon|tsx|uvx?)$/.test(program)) return [];
  const files = optionValues(words, /^--env-file(?:-if-exists)?$/);
  const takesVariable = program.startsWith('uv') && files.length === 0 && !words.includes('--no-env-file');
  return takesVariable ? (UV_ENV_FILE?.split(' ') ?? []) : files;
}
