/**
 * A line of redis.conf or sentinel.conf, or several lines with the same name. The name may have several words:
 * `sentinel monitor primary`. Values are written as in the file, with quotes where they need them.
 */
export type Directive = readonly [name: string, value: string | readonly string[]];

/** Separates the values of a directive that has several lines. */
const separator = '; ';

/** The value of a setting in rediscue.yaml as a directive has it. */
export const writtenValue = (value: string | number | boolean | string[]): string | string[] => {
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  return Array.isArray(value) ? value : String(value);
};

const valuesOf = ([, value]: Directive): readonly string[] => (typeof value === 'string' ? [value] : value);

/** Quotes an argument as servers do. */
export const quoted = (text: string): string => (/^[\w./:@+-]+$/.test(text) ? text : JSON.stringify(text));

export const writtenDirectives = (directives: readonly Directive[]): string =>
  directives.flatMap((each) => valuesOf(each).map((value) => `${each[0]} ${value === '' ? '""' : value}\n`)).join('');

/** All directives of a redis.conf. Lines with the same name are joined. */
export function parseDirectives(text: string): Directive[] {
  const found = new Map<string, string[]>();
  for (const line of text.split('\n')) {
    const [, name, value = ''] = /^\s*([a-z][\w-]*)(?:\s+(.*?))?\s*$/i.exec(line) ?? [];
    if (name !== undefined) found.getOrInsert(name.toLowerCase(), []).push(plain(value));
  }
  return [...found];
}

export interface DirectiveEdit {
  /** The directive's name. */
  what: string;
  from: string | null;
  to: string | null;
}

/**
 * Sets these directives in the text of a file, leaves the other lines as they are, and returns what changed. Valkey
 * renames some directives, and writes `save` on one line.
 */
export function withDirectives(text: string, wanted: readonly Directive[]): { text: string; edits: DirectiveEdit[] } {
  let lines = text.split('\n');
  const edits: DirectiveEdit[] = [];
  for (const directive of wanted) {
    const [name] = directive;
    const known = (line: string) => `${line.trim()} `.replace(/^primary(auth|user) /i, 'master$1 ');
    const isOfIt = (line: string) => known(line).toLowerCase().startsWith(`${name} `);
    const values = valuesOf(directive).map(plain);
    const standing = lines.filter(isOfIt).map((line) => plain(known(line).slice(name.length)));
    if (standing.join(' ') === values.join(' ')) continue;
    edits.push({
      what: name,
      from: standing.length === 0 ? null : standing.join(separator),
      to: values.join(separator),
    });
    const at = lines.findIndex(isOfIt);
    const written = writtenDirectives([directive]).trimEnd().split('\n');
    const others = lines.filter((line) => !isOfIt(line));
    const place = at >= 0 ? at : others.findLastIndex((line) => line.trim() !== '') + 1;
    lines = [...others.slice(0, place), ...written, ...others.slice(place)];
  }
  return { text: lines.join('\n'), edits };
}

/** Quotes around plain text make no difference. Servers write letters outside ASCII as escaped bytes. */
function plain(value: string): string {
  const text = value
    .trim()
    .replace(/(?<!\\)(\\x[89a-f][\da-f])+/g, (bytes) => Buffer.from(bytes.replaceAll('\\x', ''), 'hex').toString());
  const [, inner] = /^"([^\s"\\]*)"$/.exec(text) ?? [];
  return inner ?? text;
}

/** The value as CONFIG SET takes it and CONFIG GET returns it: one text without quotes. */
export const plainValue = (value: string): string =>
  value
    .split(separator)
    .map((each) => (/^".*"$/.test(each) ? String(JSON.parse(each)) : each))
    .join(' ');

export const plainValues = (directive: Directive): string => valuesOf(directive).map(plainValue).join(' ');
