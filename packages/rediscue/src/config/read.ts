// Reads rediscue.yaml, with its zod schema and a YAML parser. Loaded only if that file exists: see decision 5.
import { type Document, isAlias, isMap, isNode, isScalar, isSeq, LineCounter, type Node, parseDocument } from 'yaml';
import { errors } from '../common/errors/errors.ts';
import { withoutEnvironment } from '../common/os/without-environment.ts';
import type { FilePlace } from '../facts/index.ts';
import { expanded, type FileContext, NotExpanded } from './as-written.ts';
import { faultySpaceIn, hidesSyntax } from './odd-spaces.ts';
import { asMeant, firstProblem, shownPath } from './problems.ts';
import { Settings } from './schema/index.ts';

/** The contents of a rediscue.yaml, checked. They may hold a secret, and are only kept in memory. */
export interface Config {
  /** As reports name it. */
  file: string;
  settings: Settings;
  /** The line and column of a setting. */
  place(path: readonly PropertyKey[]): FilePlace;
}

const maxLength = 1024 * 1024;
const maxDepth = 40;

/** The offset of a setting in the text: of its key, or of the nearest setting that exists. */
function placeAt(contents: unknown, path: readonly PropertyKey[]): number {
  let node: unknown = contents;
  let at = startOf(contents) ?? 0;
  for (const step of path) {
    if (isAlias(node)) return at;
    if (isMap(node)) {
      const pair = node.items.find(({ key }) => (isScalar(key) ? String(key.value) : String(key)) === String(step));
      if (pair === undefined) return at;
      at = startOf(pair.key) ?? startOf(pair.value) ?? at;
      node = pair.value;
    } else if (isSeq(node)) {
      const item: unknown = node.items[Number(step)];
      if (item === undefined) return at;
      at = startOf(item) ?? at;
      node = item;
    } else return at;
  }
  return at;
}

const startOf = (node: unknown): number | undefined => (isNode(node) ? (node as Node).range?.[0] : undefined);

/**
 * Without `context`, `~` and variables stay as they are. Throws `config/not-yaml`, `config/unknown-key`,
 * `config/wrong-value` or `config/bad-path`. A path whose variable has no value throws the last one when it is read.
 */
export function readConfig(text: string, file: string, context?: FileContext): Config {
  // The parser doesn't take a lone CR for the end of a line, as YAML does.
  const read = (each: string) => checkedConfig(each.replace(/\r(?!\n)/g, '\n'), file, context);
  try {
    return read(text);
  } catch (error) {
    const odd = text.length > maxLength ? null : faultySpaceIn(text, read);
    if (odd === null) throw error;
    throw errors.configNotYaml({ place: { file, line: odd.line }, why: `it has ${odd.name}. Type an ordinary space` });
  }
}

function checkedConfig(text: string, file: string, context?: FileContext): Config {
  const { document, lines } = parsed(text, file);
  const at = (path: readonly PropertyKey[]): FilePlace => {
    const { line, col } = lines.linePos(placeAt(document.contents, path));
    return { file, line: Math.max(line, 1), column: Math.max(col, 1) };
  };
  let value: unknown;
  try {
    value = document.toJS({ maxAliasCount: 100 });
  } catch (error) {
    throw errors.configNotYaml(
      { place: { file }, why: 'an alias has no anchor, or aliases repeat too much' },
      { cause: error },
    );
  }
  // An empty file, or one of comments alone, says nothing.
  value ??= {};
  // Any text passes as a target, and would be reported as a wrong address.
  if (hidesSyntax((value as { targets?: unknown }).targets))
    throw errors.configNotYaml({ place: at(['targets']), why: 'a target has an invisible character' });
  const unset: NotExpanded[] = [];
  const badPath = ({ path, message }: NotExpanded) =>
    errors.configBadPath({ place: at(path), key: shownPath(path), why: message });
  try {
    if (context !== undefined && /[~$]/.test(text)) value = expanded(value, context, unset);
  } catch (error) {
    throw error instanceof NotExpanded ? badPath(error) : error;
  }
  let checked = Settings.safeParse(value);
  // The settings of a channel are only checked when its service is known.
  for (let round = 0; round < 2 && !checked.success; round += 1) {
    value = asMeant(checked.error.issues, value) ?? value;
    checked = Settings.safeParse(value);
  }
  if (!checked.success) throw unset[0] ? badPath(unset[0]) : firstProblem(checked.error.issues, value, at);
  // A diagnosis only reads the files of targets and of the app, and reports the one that it can't find.
  const refused = unset.filter(({ path }) => path[0] !== 'targets' && path[0] !== 'app');
  for (const each of refused) failOnRead(checked.data, each.path, () => badPath(each));
  return { file, settings: checked.data, place: at };
}

/**
 * Only commands that use this setting fail. It stays enumerable, so that a copy of its section fails too, and nothing
 * is written to a default path instead.
 */
function failOnRead(parent: object, [key = '', ...rest]: readonly PropertyKey[], error: () => Error): void {
  const own = Object.getOwnPropertyDescriptor(parent, key);
  if (own?.get) return;
  const inner: unknown = own?.value;
  if (rest[0] !== undefined && typeof inner === 'object' && inner !== null && rest[0] in inner)
    failOnRead(inner, rest, error);
  else
    Object.defineProperty(parent, key, {
      enumerable: true,
      get() {
        throw error();
      },
    });
}

function parsed(text: string, file: string): { document: Document.Parsed; lines: LineCounter } {
  const lines = new LineCounter();
  const refuse = (why: string, line?: number, cause?: unknown) =>
    errors.configNotYaml(
      { place: line === undefined ? { file } : { file, line }, why },
      cause === undefined ? undefined : { cause },
    );
  if (text.length > maxLength) throw refuse('it is larger than 1 MiB');
  if (text.includes('\0')) throw refuse('it has zero bytes, so save it as UTF-8');
  // Nesting is bounded before it is parsed: the parser takes a turn of the stack for each level.
  if (nesting(text) > maxDepth) throw refuse('it nests too deeply');
  let document: Document.Parsed;
  try {
    document = withoutEnvironment(() =>
      parseDocument(text, {
        lineCounter: lines,
        schema: 'core',
        merge: true,
        prettyErrors: false,
        logLevel: 'error',
      }),
    );
  } catch (error) {
    throw refuse("it can't be parsed", undefined, error);
  }
  // The parser's own messages may repeat values of the file.
  const [error] = document.errors;
  if (error !== undefined)
    throw refuse(faults[error.code] ?? "this line can't be parsed", Math.max(lines.linePos(error.pos[0]).line, 1));
  return { document, lines };
}

const faults: Record<string, string> = {
  BAD_INDENT: 'the indentation is wrong',
  BAD_QUOTED: 'a quotation mark is missing',
  MISSING_CHAR: 'a quotation mark, a bracket or a comma is missing',
  TAB_AS_INDENT: 'use spaces for indentation, not tabs',
  DUPLICATE_KEY: 'this key appears twice',
  MULTIPLE_DOCS: 'it has more than one document',
  BAD_ALIAS: 'an alias has no anchor',
  UNEXPECTED_TOKEN: 'unexpected character',
  BLOCK_AS_IMPLICIT_KEY: 'the indentation is wrong, or a colon is missing',
  MULTILINE_IMPLICIT_KEY: 'a colon is missing',
  IMPOSSIBLE: "this line can't be parsed",
};

/** The deepest level of brackets, or of indentation and dashes, that there can be. */
function nesting(text: string): number {
  let brackets = 0;
  let most = 0;
  for (const sign of text) {
    if (sign === '[' || sign === '{') most = Math.max(most, ++brackets);
    else if (sign === ']' || sign === '}') brackets = Math.max(brackets - 1, 0);
  }
  for (const [lead = ''] of text.matchAll(/^(?:[ \t]*[-?:][ \t]+)+/gm))
    most = Math.max(most, lead.replace(/[^-?:]/g, '').length);
  return most;
}
