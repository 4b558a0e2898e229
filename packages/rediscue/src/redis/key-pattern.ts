/** Which keys are meant: the pattern of `KEYS` and `SCAN`, over bytes. */
export interface KeyPattern {
  matches: (key: Buffer) => boolean;
  /** The text before the first special character. */
  prefix: Buffer;
}

/**
 * As servers read it: `*`, `?`, `[abc]`, `[^a-z]`, and `\` before a character that means itself. Source:
 * `stringmatchlen` of the server.
 */
export function keyPattern(text: string): KeyPattern {
  // One character for each byte, so that keys may hold anything.
  const pattern = Buffer.from(text).toString('latin1');
  const expression = pattern.replace(
    /\\([\s\S])|\[(\^?)((?:\\[\s\S]|[^\]\\])*)\]?|\*+|\?|[\s\S]/g,
    (part, escaped: string | undefined, not: string | undefined, set: string | undefined) => {
      if (escaped !== undefined) return literal(escaped);
      if (set !== undefined) return members(set, not === '^');
      if (part.startsWith('*')) return '.*';
      return part === '?' ? '.' : literal(part);
    },
  );
  // A part between two stars is matched once, at its first place. Trying all places would take minutes for a long key.
  const [first, ...others] = expression.split('.*');
  const rest = others.map((part, at) => (at === others.length - 1 ? `.*${part}` : `(?=(.*?${part}))\\${at + 1}`));
  const whole = new RegExp(`^${first}${rest.join('')}$`, 's');
  const prefix = /^(?:\\[\s\S]|[^\\*?[])*/.exec(pattern)?.[0].replace(/\\([\s\S])/g, '$1') ?? '';
  // Servers try no other pattern on a key without a name.
  const matchesNothing = pattern === '' || pattern === '*';
  const matches = (key: Buffer) => (key.length === 0 ? matchesNothing : whole.test(key.toString('latin1')));
  return { matches, prefix: Buffer.from(prefix, 'latin1') };
}

const literal = (character: string): string => `\\x${character.charCodeAt(0).toString(16).padStart(2, '0')}`;

function members(set: string, isNot: boolean): string {
  const parts = set.match(/\\[\s\S]|[^\\]-[\s\S]|[\s\S]/g) ?? [];
  if (parts.length === 0) return isNot ? '.' : '(?!)';
  const inside = parts.map((part) => {
    if (part.length === 3) return [part[0] as string, part[2] as string].toSorted().map(literal).join('-');
    return literal(part.at(-1) as string);
  });
  return `[${isNot ? '^' : ''}${inside.join('')}]`;
}
