import { type Command, optionsOf } from '../../packages/rediscue/src/cli/command.ts';
import { optionLabel, optionText, usage } from '../../packages/rediscue/src/cli/help.ts';
import { aliasesOf } from '../../packages/rediscue/src/cli/other-names.ts';
import type { Generated } from './generated.ts';
import { notice, text } from './markdown.ts';

type Row = [label: string, meaning: string];

/** An option that means the same in this many commands is explained only once. */
const minSharing = 10;

const ofAllCommands = ['`--help`', '`--no-color`'];

const optionRows = (command: Command): Row[] =>
  Object.entries(optionsOf(command)).map(([name, spec]) => [optionLabel(name, spec), optionText(spec)]);

function table(rows: readonly Row[]): string {
  const cell = (plain: string): string => plain.replaceAll('|', '\\|');
  const lines = rows.map(([label, meaning]) => `| \`${cell(label)}\` | ${cell(text(meaning))} |`);
  return ['| argument or option | meaning |', '| --- | --- |', ...lines].join('\n');
}

/** By label. Of several meanings, the most frequent one. */
function sharedOptions(commands: readonly Command[]): Map<string, string> {
  const groups = [...Map.groupBy(commands.flatMap(optionRows), String).values()];
  const shared = groups.filter(({ length }) => length >= minSharing);
  return new Map(shared.toSorted((one, other) => one.length - other.length).flat());
}

/** The reference of the command line, from the definitions that also parse it. */
export function commandsPage(commands: readonly Command[]): Generated {
  const shared = sharedOptions(commands);
  const blocks = [
    notice,
    '# Commands',
    'Results go to stdout, progress and notes to stderr. Exit codes: 0 healthy or done, 1 problem found, 2 wrong ' +
      'usage or configuration, 3 could not run, 130 interrupted.',
    '## Shared options',
    table([...shared]),
    `Every command takes ${ofAllCommands.join(' and ')}.`,
    ...commands.flatMap((command) => section(command, shared)),
  ];
  return { file: 'docs/reference/commands.md', text: `${blocks.join('\n\n')}\n` };
}

function section(command: Command, shared: ReadonlyMap<string, string>): string[] {
  const isShared = ([label, meaning]: Row): boolean => shared.get(label) === meaning;
  const options = optionRows(command);
  const own = [
    ...command.arguments.map(({ name, what }): Row => [name, what]),
    ...options.filter((row) => !isShared(row)),
  ];
  const names = options
    .filter(isShared)
    .map(([label]) => `\`${/--\S+/.exec(label)?.[0]}\``)
    .filter((name) => !ofAllCommands.includes(name));
  return [
    `## rediscue ${command.name}`,
    text(command.what),
    ['```text', usage(command), '```'].join('\n'),
    ...aliasesOf(command.name).map((alias) => `\`rediscue ${alias}\` does the same.`),
    ...command.details.map(text),
    ...(own.length > 0 ? [table(own)] : []),
    ...(names.length > 0 ? [`[Shared options](#shared-options): ${names.join(', ')}.`] : []),
    command.examples.map(({ command: line, what }) => `${text(what)}\n\n\`\`\`sh\n${line}\n\`\`\``).join('\n\n'),
  ];
}
