import type { ObjectOf } from '../../../../facts/index.ts';
import { callsOf, literalOf, type ShellCall } from '../shell/index.ts';

type Command = NonNullable<ObjectOf<'pipeline-step'>['data']['commands']>[number];

/** The commands in a step's script. */
export function commandsOf(script: string): Command[] {
  const text = script.replace(/\$\{\{(?:(?!\$\{\{).)*?\}\}/gs, 'x');
  return callsOf(text).map((call) => ({
    line: lineOf(text, call),
    name: call.words.length === 0 ? '' : literalOf(call.words[0]),
    end: call.command.end,
    isNested: call.command.depth > 0,
    onlyPrints: onlyPrints(call),
  }));
}

const lineOf = (text: string, { words, command }: ShellCall): string =>
  text
    .slice(words[0]?.from ?? command.from, command.to)
    .replaceAll(/\\?\s+/g, ' ')
    .trim();

const printing = new Set(['echo', 'printf', 'true', ':', 'sleep', 'date', 'pwd', 'set', '[', '[[', 'test']);

function onlyPrints({ command, words, assignments, isExport }: ShellCall): boolean {
  const writes = command.redirects.some(
    ({ operator, target }) =>
      !/^<</.test(operator) && !/^(\/dev\/(null|stdout|stderr)|&?[12])$/.test(literalOf(target) ?? '$'),
  );
  const parts = [...words, ...assignments.map(({ value }) => value)].flatMap((word) => word.parts);
  if (isExport || writes || parts.some(({ kind }) => kind === 'unknown')) return false;
  const [name, first, ...rest] = words.map((word) => literalOf(word) ?? '$');
  if (name === undefined) return true;
  if (name === 'exit') return (first === undefined || first === '0') && rest.length === 0;
  if (name === 'cat') return command.hereDocument !== null && (first === undefined || first === '-');
  // `::error::` and its like speak to the runner.
  return (
    printing.has(name) &&
    !words.slice(1).some((word) => word.parts.some((part) => part.kind === 'text' && /^\s*::|##\[/.test(part.text)))
  );
}
