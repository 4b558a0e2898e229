import type { ObjectOf } from '../../../../facts/index.ts';
import { isOwnSource, isShowcase } from '../path-kinds.ts';
import type { Files } from '../reading.ts';

const source = /\.(?:[cm]?[jt]sx?|py|rb|php|go|java|kt|cs|rs)$/;
/** Where code begins a transaction, in the words of the usual clients. */
const begins = /\b(?:TxPipelined|TxPipeline|multi|MULTI|transaction|pipeline)\b\s*(?:\(|do\b|\{)/;
/** Its end, for clients that have no block for it. */
const ends = /\.exec(?:ute|Async)?\b|^\s*(?:\}\)|end\b)/i;
/** A command that has a key as its first argument; in Go, the context comes before it. */
const command = new RegExp(
  '\\.(?:set(?:ex|nx)?|get(?:set|del)?|del|unlink|expire|persist|incr(?:by)?|decr(?:by)?|' +
    'append|h(?:m?set|del|incrby)|[lr](?:push|pop)|ltrim|[sz](?:add|rem)|zincrby|xadd)\\(\\s*' +
    '(?:\\w*ctx\\s*,|context\\.\\w+\\(\\)\\s*,)?\\s*((?:"[^"]*"|\'[^\']*\'|`[^`]*`|[^,()"\'`])+)',
  'gi',
);
/** The first text that a name stands for in the file. */
const definition = /(\w+)\s*(?::?=|:)\s*([a-z]?["'`].*)/;
const maxLines = 20;
/** Longer lines are generated code. */
const maxLength = 500;

/** Transactions in code, with the beginnings of those keys that are written out. */
export const transactionsIn = (files: Files): ObjectOf<'transaction'>[] =>
  files.paths.flatMap((file) => {
    const text = source.test(file) && isOwnSource(file) && !isShowcase(file) ? files.text(file) : null;
    if (!text || !/redis|valkey/i.test(text) || !begins.test(text)) return [];
    const lines = text.split('\n').map((line) => (line.length > maxLength ? '' : line));
    const definitions = new Map<string, string>();
    for (const line of lines) {
      const [, name = '', value = ''] = definition.exec(line) ?? [];
      if (!definitions.has(name)) definitions.set(name, value);
    }
    return lines.flatMap((line, index): ObjectOf<'transaction'>[] => {
      if (!begins.test(line)) return [];
      const after = ends.test(line) ? [] : lines.slice(index + 1, index + maxLines);
      const end = after.findIndex((each) => ends.test(each));
      const block = [line, ...after.slice(0, end === -1 ? undefined : end + 1)].join('\n');
      const keys = [...block.matchAll(command)].map(([, key = '']) => beginningOf(key.trim(), definitions));
      const known = [...new Set(keys.filter((key) => key !== null))];
      if (known.length === 0) return [];
      return [{ kind: 'transaction', name: known.join(', '), place: { file, line: index + 1 }, data: { keys: known } }];
    });
  });

/** The text with which a key begins, also by the name of a constant; null where it is made elsewhere. */
function beginningOf(key: string, definitions: ReadonlyMap<string, string>): string | null {
  const name = /^(?![a-z]?["'`])[\w.]+/.exec(key)?.[0].split('.').at(-1);
  const written = name === undefined ? key : (definitions.get(name) ?? '');
  const [, isFormat, text] = /^(f?)["'`]([^"'`]*)["'`]/.exec(written) ?? [];
  // What a template fills in is no hash tag, but may be in one.
  const plain = (isFormat ? text?.replace(/(?<!\{)\{[^{}]*\}/g, '') : text?.replace(/[$#]\{[^}]*\}/g, '')) ?? '';
  return plain === '' ? null : plain;
}
