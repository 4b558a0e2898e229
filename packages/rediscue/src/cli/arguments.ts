import { parseArgs } from 'node:util';
import { errors } from '../common/errors/errors.ts';
import { similarWords } from '../common/text/nearest-word.ts';
import { printable } from '../common/text/printable.ts';
import { type Call, type Command, type OptionSpec, type Options, optionsOf, targetArgumentOf } from './command.ts';

/** The checked call of a command, or that its help was asked for. Throws RediscueError. */
export function readCall(command: Command, argv: readonly string[]): Call | 'help' {
  const targetAt = targetArgumentOf(command);
  const specs = optionsOf(command);
  const all = tokensOf(withDashes(argv, command, specs), specs);
  const programAt = command.runsProgram ? all.findIndex((token) => !isOwn(token, command, specs)) : -1;
  const tokens = programAt === -1 ? all : all.slice(0, programAt);
  // `--help` wins over errors in the rest.
  if (tokens.some((token) => token.kind === 'option' && token.name === 'help')) return 'help';
  const options: Record<string, OptionValue> = Object.fromEntries(
    Object.entries(specs).map(([name, spec]) => [name, unset(spec)]),
  );
  const positionals = programAt === -1 ? [] : programIn(argv, all[programAt]);
  let dashesAt: number | undefined;
  for (const token of tokens) {
    if (token.kind === 'option-terminator') dashesAt = positionals.length;
    if (token.kind === 'positional') positionals.push(token.value.replace(dashed, ''));
    if (token.kind !== 'option') continue;
    const { name } = token;
    const spec = specs[name];
    if (spec === undefined)
      throw errors.unknownOption({
        name: token.rawName,
        command: command.name,
        nearest: nearestOption(token.name, specs),
      });
    const before = options[name];
    if (spec.type === 'boolean') options[name] = flag(token);
    else if (Array.isArray(before)) options[name] = [...before, value(token, spec)];
    else options[name] = value(token, spec);
  }
  if (targetAt !== -1) {
    const targets = options.target as string[];
    delete options.target;
    insertTargets(command, positionals, targetAt, targets);
    if (dashesAt !== undefined && dashesAt >= targetAt) dashesAt += targets.length;
  }
  checkArguments(command, positionals);
  if (command.arguments[0]?.isOption && positionals.length > 0) {
    if (options.target !== undefined) throw twoTargets();
    options.target = positionals.shift();
  }
  return { arguments: positionals, ...(dashesAt !== undefined && { dashesAt }), options: options as Call['options'] };
}

const twoTargets = () => errors.conflictingOptions({ options: '--target and another target', why: 'Name one Redis.' });

/** Where a command takes its Redis as an argument, `--target` does the same, as in all other commands. */
function insertTargets(command: Command, positionals: string[], at: number, targets: readonly string[]): void {
  if (targets.length === 0) return;
  // The target must not take the place of a missing pattern or file.
  checkArguments(command, positionals);
  if (!command.arguments[at]?.many && positionals.length - at + targets.length > 1) throw twoTargets();
  positionals.splice(at, 0, ...targets);
}

/** Marks a word that begins with a dash and is no option. No word of a command line has this character. */
const dashed = '\0';

function withDashes(argv: readonly string[], command: Command, specs: Options): string[] {
  if (command.arguments.some(({ isText }) => isText))
    return argv.map((word) => (/^-\S*\s/.test(word) ? `${dashed}${word}` : word));
  if (!command.arguments.some(({ hasDashes }) => hasDashes)) return [...argv];
  const options = Object.values(specs).map(({ short }) => `-${short}`);
  return argv.map((word) => (/^-[^-]/.test(word) && !options.includes(word) ? `${dashed}${word}` : word));
}

const tokensOf = (argv: readonly string[], specs: Options) =>
  parseArgs({
    args: [...argv],
    strict: false,
    allowPositionals: true,
    tokens: true,
    options: Object.fromEntries(
      Object.entries(specs).map(([name, { type, short }]) => [name, short === undefined ? { type } : { type, short }]),
    ),
  }).tokens;

/** Whether it is an option for a command that runs a program, and not for the program. */
const isOwn = (token: { kind: string; name?: string }, { runsProgram }: Command, specs: Options): boolean =>
  token.kind === 'option' && (runsProgram === true || Object.hasOwn(specs, token.name ?? ''));

/** A program and its words, options too: they begin with its name, or after `--`. */
const programIn = (argv: readonly string[], first: { kind: string; index: number } | undefined): string[] =>
  first === undefined ? [] : argv.slice(first.kind === 'option-terminator' ? first.index + 1 : first.index);

type OptionValue = string | string[] | boolean | undefined;

function unset(spec: OptionSpec): OptionValue {
  if (spec.type === 'boolean') return false;
  return spec.many ? [] : spec.default;
}

interface OptionToken {
  rawName: string;
  value: string | undefined;
  inlineValue: boolean | undefined;
}

function flag(token: OptionToken): true {
  if (token.value !== undefined) throw errors.unexpectedValue({ option: token.rawName });
  return true;
}

function value(token: OptionToken, spec: OptionSpec): string {
  const text = token.value;
  const example = spec.example ?? spec.default ?? spec.choices?.[0] ?? spec.value ?? 'VALUE';
  // `--budget --json`: the next option was meant to be one; `-` alone means standard input.
  if (text === undefined || (!token.inlineValue && text.startsWith('-') && text !== '-'))
    throw errors.missingValue({ option: token.rawName, value: example });
  if (spec.choices !== undefined && !spec.choices.includes(text)) {
    const [near] = similarWords(text, spec.choices);
    throw errors.badValue({
      option: token.rawName,
      value: printable(text),
      right: `${near === undefined ? '' : `Did you mean ${near}? `}Use one of ${spec.choices.join(', ')}.`,
    });
  }
  return text;
}

function nearestOption(name: string, specs: Options): string | null {
  const [near] = similarWords(name, Object.keys(specs));
  return near === undefined ? null : `--${near}`;
}

function checkArguments(command: Command, given: readonly string[]): void {
  const missing = command.arguments[given.length];
  if (missing?.required)
    throw errors.missingArgument({ name: missing.name, command: command.name, example: command.examples[0].command });
  const takesMany = command.arguments.at(-1)?.many === true;
  const extra = given[command.arguments.length];
  if (extra !== undefined && !takesMany)
    throw errors.unexpectedArgument({ text: printable(extra), command: command.name });
}
