/** Text from a web page or a chat brings these along. They look like spaces, and YAML takes them for letters. */
const oddSpace = /[\u00A0\u2000-\u200A\u202F\u205F\u3000]/g;
const maxTries = 20;

/** Whether one of them has made a key, or a comment, a part of a text among these settings. */
export const hidesSyntax = (settings: unknown): boolean =>
  new RegExp(`"\\w+:${oddSpace.source}|${oddSpace.source}[#"]`).test(JSON.stringify(settings ?? null));

/**
 * For a text that `read` refuses: the first such space that is a reason for that. Null if there is none: in a comment
 * or a value it may be meant.
 */
export function faultySpaceIn(text: string, read: (text: string) => unknown): { name: string; line: number } | null {
  const lines = text.split(/\r\n?|\n/);
  const odd = lines.flatMap((line, index) => (line.search(oddSpace) === -1 ? [] : [index])).slice(0, maxTries);
  if (odd.length === 0) return null;
  const errorKeeping = (kept: number): string | null => {
    try {
      read(lines.map((line, index) => (index === kept ? line : line.replace(oddSpace, ' '))).join('\n'));
      return null;
    } catch (error) {
      return String(error);
    }
  };
  // The file may have another mistake too.
  const without = errorKeeping(-1);
  const index = odd.find((each) => errorKeeping(each) !== without);
  const [space] = lines[index ?? -1]?.match(oddSpace) ?? [];
  if (index === undefined || space === undefined) return null;
  const code = space.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0');
  return {
    name: `${/[\u00A0\u202F]/.test(space) ? 'a non-breaking' : 'an unusual'} space (U+${code})`,
    line: index + 1,
  };
}
