import { styleText } from 'node:util';
import { wrap } from '../common/text/layout.ts';
import type { Command, OptionSpec, Terminal } from './command.ts';
import { commonOptions, optionsOf } from './command.ts';
import { commandsBelow, topCommands } from './group.ts';
import { aliasesOf } from './other-names.ts';

/** `rediscue help`: what each command does. */
export function overview(commands: readonly Command[], terminal: Terminal): string {
  const heading = headings(terminal);
  const example = commands[0]?.examples[0];
  return [
    "Finds out why your app can't use Redis or Valkey, and how to fix it.",
    '',
    heading('Usage'),
    '  rediscue COMMAND [ARGUMENT …] [OPTION …]',
    '',
    heading('Commands'),
    ...table(
      topCommands(commands).map(({ name, what }) => [name, what]),
      terminal.width,
    ),
    '',
    heading('Options'),
    ...table(
      [
        ['-h, --help', 'Show help. Put it after a command for help with that command.'],
        ['-V, --version', 'Show the version.'],
        ['--no-color', commonOptions['no-color'].what],
      ],
      terminal.width,
    ),
    '',
    heading('Example'),
    ...(example === undefined ? [] : [`  ${example.command}`]),
    '',
    ...wrap(
      'Exit codes: 0 healthy or done · 1 problem found · 2 wrong usage or configuration · 3 could not run · 130 ' +
        'interrupted',
      terminal.width,
    ),
    '',
  ]
    .map((line) => asciiIfNeeded(line, terminal))
    .join('\n');
}

/** `rediscue COMMAND --help`. `commands` are all commands, to list its subcommands. */
export function commandHelp(command: Command, commands: readonly Command[], terminal: Terminal): string {
  const heading = headings(terminal);
  const below = commandsBelow(command.name, commands).map(({ name, what }): [string, string] => [name, what]);
  const argumentRows = command.arguments.map(({ name, what }): [string, string] => [name, what]);
  const { everydayUses = 0 } = command;
  const examples = command.examples.map(({ command: line, what }) => [
    ...wrap(what, terminal.width - 2, '  '),
    `    ${line}`,
  ]);
  return [
    ...wrap(command.what, terminal.width),
    ...(everydayUses > 0 ? ['', heading('Everyday uses'), ...examples.slice(0, everydayUses).flat()] : []),
    '',
    heading('Usage'),
    `  ${usage(command)}`,
    ...aliasesOf(command.name).map((alias) => `  ${usage({ ...command, name: alias })}`),
    ...command.details.flatMap((paragraph) => ['', ...wrap(paragraph, terminal.width)]),
    ...(below.length > 0 ? ['', heading('Commands'), ...table(below, terminal.width)] : []),
    ...(argumentRows.length > 0 ? ['', heading('Arguments'), ...table(argumentRows, terminal.width)] : []),
    '',
    heading('Options'),
    ...table(
      Object.entries(optionsOf(command)).map(([name, spec]) => [optionLabel(name, spec), optionText(spec)]),
      terminal.width,
    ),
    '',
    heading('Examples'),
    ...examples.slice(everydayUses).flat(),
    '',
  ]
    .map((line) => asciiIfNeeded(line, terminal))
    .join('\n');
}

export function usage(command: Command): string {
  if (command.isGroup) return `rediscue ${command.name} COMMAND [ARGUMENT …] [OPTION …]`;
  const words = command.arguments.map(({ name, many, required }) => {
    const word = many ? `${name} …` : name;
    return required ? word : `[${word}]`;
  });
  if (command.runsProgram)
    return [
      'rediscue',
      command.name,
      '[OPTION …]',
      ...(command.runsProgram === 'with-its-options' ? [] : ['--']),
      ...words,
    ].join(' ');
  return ['rediscue', command.name, ...words, '[OPTION …]'].join(' ');
}

export function optionLabel(name: string, spec: OptionSpec): string {
  const value = spec.value ?? spec.choices?.join('|');
  const long = spec.type === 'string' ? `--${name} ${value ?? 'VALUE'}` : `--${name}`;
  return spec.short === undefined ? long : `-${spec.short}, ${long}`;
}

export function optionText(spec: OptionSpec): string {
  const choices = spec.choices !== undefined && spec.value !== undefined ? ` One of ${spec.choices.join(', ')}.` : '';
  return `${spec.what}${choices}${spec.default === undefined ? '' : ` Default: ${spec.default}.`}`;
}

function table(rows: readonly (readonly [string, string] | readonly string[])[], width: number): string[] {
  const left = Math.min(26, Math.max(...rows.map(([name = '']) => name.length)));
  return rows.flatMap(([name = '', what = '']) => {
    const indent = ' '.repeat(left + 4);
    const lines = wrap(what, Math.max(20, width - indent.length), indent);
    if (name.length > left) return [`  ${name}`, ...lines];
    return [`  ${name.padEnd(left)}  ${(lines[0] ?? '').trimStart()}`, ...lines.slice(1)];
  });
}

const headings =
  ({ colour }: Terminal) =>
  (text: string): string =>
    colour ? styleText('bold', text, { validateStream: false }) : text;

const asciiIfNeeded = (line: string, { unicode }: Terminal): string =>
  unicode ? line : line.replaceAll('…', '...').replaceAll('·', '-');
