import { Evaluator } from '../code/evaluate.ts';
import { projectOf } from '../code/project.ts';
import { parsePart } from '../code/syntax/parser.ts';
import type { Source } from '../code/syntax/tree.ts';
import { joinedValue, type Lines, textValue, unknown, type Value } from '../settings/index.ts';
import { ruby } from './language.ts';

/** A tag `<%= … %>`, by offsets of its inside. */
interface Tag {
  start: number;
  from: number;
  to: number;
}

/** A text whose ERB tags are replaced by filler of the same length, so that offsets stay. */
export interface TextWithoutTags {
  text: string;
  tags: readonly Tag[];
}

/** The filler for a tag's first and following characters, from Unicode's private use area. */
const first = '\uE000';
const more = '\uE001';
const maxTags = 2_000;

export function coverErb(text: string): TextWithoutTags {
  const tags: Tag[] = [];
  let covered = '';
  let at = 0;
  while (tags.length < maxTags) {
    const start = text.indexOf('<%', at);
    if (start === -1) break;
    const end = text.indexOf('%>', start + 2);
    const next = end === -1 ? text.length : end + 2;
    covered += text.slice(at, start);
    const isOutput = text[start + 2] === '=' && end !== -1;
    if (isOutput) {
      tags.push({ start, from: start + 3, to: text[end - 1] === '-' ? end - 1 : end });
      covered += first + more.repeat(next - start - 1);
    } else covered += text.slice(start, next).replace(/[^\r\n]/g, ' ');
    at = next;
  }
  return { text: covered + text.slice(at), tags };
}

/** The value of a scalar, with its tags evaluated. `from` and `to` are its offsets, quotes included. */
export function erbValue(
  source: Source,
  { tags, text }: TextWithoutTags,
  scalar: { value: string; from: number; to: number },
  lines: Lines,
): Value {
  const { value, from, to } = scalar;
  const place = lines.at(/["']/.test(text[from] ?? '') ? from + 1 : from);
  if (!value.includes(first)) return textValue(value, place);
  const own = tags.filter(({ start }) => start >= from && start < to);
  const pieces = value.split(/(\uE000\uE001*)/).filter((piece) => piece !== '');
  if (pieces.filter((piece) => piece.startsWith(first)).length !== own.length) return unknown;
  let index = 0;
  return joinedValue(
    pieces.map((piece) => {
      if (!piece.startsWith(first)) return textValue(piece, place);
      const tag = own[index++];
      return tag === undefined ? unknown : evaluate(source, tag);
    }),
    place,
  );
}

function evaluate(file: Source, { from, to }: Tag): Value {
  const own = new Evaluator(
    projectOf([], (owner) => owner),
    ruby,
  );
  return own.value(parsePart(file, ruby.grammar, { from, to }));
}
