import { isRediscueError, type RediscueError } from '../../common/errors/errors.ts';
import { maskArguments } from '../../common/secrets/index.ts';
import { clean } from '../../common/text/layout.ts';
import { quoted } from '../../common/text/quoted.ts';
import { isOfStack } from '../../diagnose/targets/own-stack.ts';
import type { Target } from '../../redis/target/index.ts';
import { findTargets } from '../../run/diagnose/find-targets.ts';
import { ownStack } from '../../run/diagnose/own-stack.ts';
import type { Call, Command, Outcome, World } from '../command.ts';
import { statusWithoutStack } from './status.ts';

export interface TypedCall {
  command: Command;
  call: Call;
  /** What followed the name of the command. */
  words: readonly string[];
}

/**
 * Answers a command that found no stack, if the project has another Redis. It never succeeds for a script: one that was
 * written for a local stack must not reach production. Only a person at a terminal gets a shell there.
 */
export async function withoutStack(failure: RediscueError, typed: TypedCall, world: World): Promise<Outcome> {
  const { command, call } = typed;
  // With `--dir`, a command that only works on stacks was meant for that folder, whatever else the project has.
  if (command.options.target === undefined && call.options.dir !== command.options.dir?.default) throw failure;
  const targets = await targetNames(world, () => true, command.name === 'status');
  const [only] = targets;
  if (only === undefined) throw failure;
  const isShell = command.name === 'cli' && call.arguments.length === 0 && world.stdin?.() === null;
  if (isShell && world.stdout.isTerminal && targets.length === 1) {
    world.note(`Connecting to ${clean(only)}\n`);
    return command.run({ ...call, options: { ...call.options, target: only } }, world);
  }
  Object.assign(failure, { hint: hintFor(typed, targets) });
  if (command.name !== 'status' || world.isUnattended) throw failure;
  return statusWithoutStack(failure, Boolean(call.options.json), world);
}

/** Fails as before, but `cli` also names the project's other Redis. It never connects there by itself. */
export async function withStoppedStack(failure: RediscueError, typed: TypedCall, world: World): Promise<never> {
  const { command, call } = typed;
  if (command.name !== 'cli' || call.options.target !== undefined || call.options.dir !== command.options.dir?.default)
    throw failure;
  const stack = ownStack(world.folder, world.folder);
  const others = stack === null ? [] : await targetNames(world, (target) => !isOfStack(stack, target));
  if (others.length === 0) throw failure;
  throw Object.assign(failure, { hint: `${failure.hint}\n${hintFor(typed, others, 'other Redis')}` });
}

/** What a person types to mean each Redis of the project. */
export async function targetNames(
  { folder, environment }: World,
  isWanted = (_: Target) => true,
  followsSetUp = false,
): Promise<string[]> {
  try {
    const found = await findTargets({ folder, environment, targets: [] }, { mayLackToken: true, followsSetUp });
    const wanted = found.filter(({ target }) => isWanted(target));
    return [...new Set(wanted.map(({ argument, target }) => argument ?? target.fact.name))];
  } catch (error) {
    // The command needed no file of the project, so its own error stands.
    if (isRediscueError(error)) return [];
    throw error;
  }
}

function hintFor({ command, call, words }: TypedCall, targets: readonly string[], what = 'Redis'): string {
  if (command.options.target === undefined)
    return `\`rediscue ${command.name}\` is only for a stack. This project has another Redis: rediscue status`;
  // The words for redis-cli come last, and may be anything.
  const passedOn = command.runsProgram ? call.arguments : [];
  const own = withoutStackOptions(words.slice(0, words.length - passedOn.length), command);
  // With the name of the program, the password of AUTH is hidden, too.
  const rest = maskArguments(['redis-cli', ...own, ...passedOn]).shown.slice(1);
  const lines = targets.map((target) =>
    clean(['rediscue', command.name, ...['--target', target, ...rest].map(quoted)].join(' ')),
  );
  const lead =
    command.name === 'status'
      ? 'The exit status is 2 because there is no local stack. In scripts, name the Redis:'
      : `To use this project's ${what}, name it:`;
  return [lead, ...lines.map((line) => `  ${line}`)].join('\n');
}

/** These options can't be combined with `--target`. */
export function withoutStackOptions(words: readonly string[], { name }: Command): string[] {
  const withValue = ['--dir', '--fault'];
  const flags = name === 'status' ? ['--watch', '-w'] : ['--follow', '-f'];
  return words.filter(
    (word, index) =>
      !flags.includes(word) &&
      !withValue.includes(word.split('=', 1)[0] ?? '') &&
      !withValue.includes(words[index - 1] ?? ''),
  );
}
