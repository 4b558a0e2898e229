import { type Document, isCollection, isMap, isScalar, type Node, parseAllDocuments, visit } from 'yaml';
import { withoutLoneCr } from '../lines.ts';
import type { FileUser, ReadingProblem, SyntaxFault } from '../reading.ts';
import { withoutTraces } from '../without-traces.ts';
import { type Fault, faultAt, refusal } from './refusal.ts';

const faults: Readonly<Record<string, SyntaxFault>> = {
  ALIAS_PROPS: 'alias',
  BAD_ALIAS: 'alias',
  BAD_DQ_ESCAPE: 'escape',
  BAD_INDENT: 'indentation',
  BAD_SCALAR_START: 'unquoted',
  BLOCK_AS_IMPLICIT_KEY: 'second-colon',
  MISSING_CHAR: 'missing-character',
  MULTILINE_IMPLICIT_KEY: 'no-colon',
  TAB_AS_INDENT: 'tab',
};
/** Limits of this parser, and what depends on how a program reads the text. */
const ours = new Set(['RESOURCE_EXHAUSTION', 'MULTIPLE_DOCS']);

/** Beyond what people write. */
const maxLength = 512 * 1024;
const maxRounds = 20;
/** The limit for all rounds together. */
const maxParsed = 2 * 1024 * 1024;
const indentation = ' '.repeat(80);

interface Options {
  /** The program also refuses a repeated key in one mapping. */
  uniqueKeys?: boolean;
}

/** A tab begins a line: where other parsers stop, this one may see nothing wrong. */
export const hasTabs = (text: string): boolean => /^\t/m.test(text);

/** The problem of a program with its YAML file; none where it takes the text. */
export const yamlRefusal = (
  file: string,
  text: string,
  user: Omit<FileUser, 'format'>,
  options: Options = {},
): ReadingProblem[] => refusal(file, text, { ...user, format: 'YAML' }, yamlFault(text, options));

/**
 * The fault for which other programs refuse a YAML text, or null. The parsers of Go, Python, Ruby and Java all follow
 * libyaml.
 */
export function yamlFault(text: string, options: Options = {}): Fault | null {
  if (text.length > maxLength) return null;
  try {
    return firstFault(withoutLoneCr(text), options);
  } catch (error) {
    // A parser and a walk that call themselves end on texts that are nested without end.
    if (error instanceof RangeError) return null;
    throw error;
  }
}

/**
 * This parser is stricter than the others in two things, which are corrected before a retry: lines inside quotes or
 * brackets that are indented too little, and a comment right after a value.
 */
function firstFault(text: string, { uniqueKeys = false }: Options): Fault | null {
  let current = text;
  let first: Fault | null = null;
  for (let round = 0; round < maxRounds && round * text.length <= maxParsed; round += 1) {
    const documents = parsed(current);
    const error = documents.flatMap((document) => document.errors).find(({ code }) => !ours.has(code));
    const inline = error !== undefined || hasTabs(current) ? inlineIn(documents) : [];
    const at = error?.pos[0] ?? Number.POSITIVE_INFINITY;
    const tab = tabAtLineStart(current, inline);
    const repeated = uniqueKeys ? repeatedKey(documents) : null;
    if (tab !== null && tab < at) return faultAt(current, tab, 'tab');
    if (repeated !== null && repeated < at) return faultAt(current, repeated, 'repeated-key');
    if (error === undefined) return null;
    if (current[at] === '#' && error.code === 'MISSING_CHAR') {
      current = `${current.slice(0, at)} ${current.slice(at)}`;
      continue;
    }
    const open = inline.find(([start, end]) => end === at && current[at - 1] !== closingOf(current, start))?.[0];
    if (open === undefined) return first ?? faultAt(current, at, faults[error.code] ?? 'unexpected');
    first ??= faultAt(current, open, 'unclosed');
    const indented = indentedFrom(current, open, at);
    if (indented === null) return first;
    current = indented;
  }
  return first;
}

function parsed(text: string): Document.Parsed[] {
  const documents = withoutTraces(() =>
    parseAllDocuments(text, { uniqueKeys: false, prettyErrors: false, logLevel: 'silent' }),
  );
  return Array.isArray(documents) ? documents : [];
}

/** From where to where quoted texts and collections in brackets go, in the order in which they begin. */
function inlineIn(documents: readonly Document.Parsed[]): [number, number][] {
  const found: [number, number][] = [];
  for (const document of documents)
    visit(document, {
      Node: (_, node) => {
        if (isInline(node) && node.range) found.push([node.range[0], node.range[1]]);
      },
    });
  return found.toSorted(([one], [other]) => one - other);
}

const isInline = (node: Node): boolean =>
  (isScalar(node) && node.type?.startsWith('QUOTE') === true) || (isCollection(node) && node.flow === true);

const closingOf = (text: string, open: number): string | undefined =>
  ({ '"': '"', "'": "'", '[': ']', '{': '}' })[text[open] ?? ''];

/** Indents the lines up to the next character that may close the open bracket or quote; null if there is none. */
function indentedFrom(text: string, open: number, at: number): string | null {
  const closing = closingOf(text, open);
  const end = closing === undefined ? -1 : text.indexOf(closing, at);
  if (end === -1) return null;
  return text.slice(0, open) + text.slice(open, end).replaceAll('\n', `\n${indentation}`) + text.slice(end);
}

/** A tab that begins a line without content: nothing to this parser, and to the others a token that can't be. */
function tabAtLineStart(text: string, inline: readonly [number, number][]): number | null {
  let next = 0;
  let until = -1;
  for (const { index } of text.matchAll(/^\t[ \t\r]*(?:#.*)?$/gm)) {
    for (let range = inline[next]; range !== undefined && range[0] < index; range = inline[next]) {
      until = Math.max(until, range[1]);
      next += 1;
    }
    if (until < index) return index;
  }
  return null;
}

/** The first repeated key in a mapping. `<<` may. */
function repeatedKey(documents: readonly Document.Parsed[]): number | null {
  let first: number | null = null;
  for (const document of documents)
    visit(document, {
      Map: (_, map) => {
        const known = new Set<string>();
        for (const { key } of isMap(map) ? map.items : []) {
          if (!isScalar(key)) continue;
          const name = String(key.value);
          const at = key.range?.[0] ?? 0;
          if (known.has(name) && name !== '<<' && (first === null || at < first)) first = at;
          known.add(name);
        }
      },
    });
  return first;
}
