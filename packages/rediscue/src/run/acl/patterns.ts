/** Separates the parts of a name: one of the first group wins over all of the second, and so on. */
const separators = [/[:/|]/, /\./, /[_-]/];
/** A user with more patterns is nobody's idea of an overview. */
const maxPatterns = 12;
/** So many names that differ from their first number on are those of numbered things. */
const numberedThings = 4;

/**
 * Patterns as a person would write them, for names of keys or channels: `session:*` for `session:81`, and the name
 * itself where nothing separates its parts. Names have one character for each byte.
 */
export function patternsFor(names: readonly string[]): string[] {
  const each = [...new Set(names.map(patternFor))];
  const numbered = Map.groupBy(each, (pattern) => pattern.replace(/\d.*$/s, ''));
  const patterns = [...numbered].flatMap(([stem, all]) =>
    stem !== '' && all.length >= numberedThings ? `${stem}*` : all,
  );
  const needed = patterns.filter((pattern) => !patterns.some((other) => other !== pattern && covers(other, pattern)));
  return needed.length > maxPatterns ? ['*'] : needed.toSorted();
}

function patternFor(name: string): string {
  // A cluster's slot depends on what is in braces: `{user:17}:cart` belongs to `{user:*`.
  const [, brace = '', rest = ''] = /^(\{?)(.*)$/s.exec(name) ?? [];
  const separator = separators.find((each) => each.test(rest));
  if (separator === undefined) return isNumbering(rest) ? `${brace}*` : escaped(name);
  const end = rest.search(separator) + 1;
  const first = rest.slice(0, end - 1).replace(/\}$/, '');
  // `user17:` and `17:`: the number is one of many.
  const stem = isNumbering(first) ? '' : first.replace(/\d{4,}.*$/s, '');
  return stem === first ? `${escaped(brace + rest.slice(0, end))}*` : `${escaped(brace + stem)}*`;
}

/** Digits, or a random ID: the next name is another one. */
const isNumbering = (part: string): boolean =>
  /^\d+$/.test(part) || /^[\da-f]{16,}$/i.test(part) || (part.length >= 12 && (part.match(/\d+/g)?.length ?? 0) >= 3);

/** Servers can't read quotation marks in their own configuration file, and nobody can type the rest of these. */
const unfit = /["'\p{C}\p{Z}]/gu;

/** The name as text; null if its bytes are none. */
function textIn(name: string): string | null {
  const text = Buffer.from(name, 'latin1').toString('utf8');
  return text.includes('\ufffd') ? null : text;
}

/** What patterns and rules can't hold as it is becomes `?`, which stands for one byte. */
function escaped(name: string): string {
  const text = textIn(name);
  const special = /[*?[\]\\]/g;
  return text === null
    ? name.replace(special, '\\$&').replace(/["']|[^\x21-\x7e]/g, '?')
    : text.replace(special, '\\$&').replace(unfit, (character) => '?'.repeat(Buffer.byteLength(character)));
}

/**
 * Rules for channels that clients used. To subscribe to a pattern, the same pattern has to be allowed: if no rule can
 * hold it, all channels are.
 */
export function channelRules(uses: readonly { command: string; channel: string }[]): string[] {
  const isPattern = ({ command }: { command: string }) => command === 'psubscribe';
  const exact = uses.filter(isPattern).map(({ channel }) => {
    const text = textIn(channel);
    return text === null || text.search(unfit) !== -1 ? '*' : text;
  });
  const names = uses.filter((use) => !isPattern(use)).map(({ channel }) => channel);
  const patterns = new Set([...patternsFor(names), ...exact]);
  // Servers refuse another pattern behind this one.
  return patterns.has('*') ? ['&*'] : [...patterns].map((pattern) => `&${pattern}`);
}

const covers = (pattern: string, other: string): boolean =>
  pattern.endsWith('*') && !pattern.endsWith('\\*') && other.startsWith(pattern.slice(0, -1));
