/** Shorter files are parsed whole, so that a fault anywhere in them is seen. */
const minLength = 100_000;

const isAboutRedis = (section: string): boolean => /redis|valkey|^---/i.test(section);

/**
 * Blanks the top-level sections of a long file that don't mention Redis, keeping all offsets. The parser takes seconds
 * for a megabyte of other data.
 */
export function withoutOtherSections(text: string): string {
  if (text.length < minLength) return text;
  const starts = [...text.matchAll(/^(?:[\w"'].*:|---)/gm)].map(({ index }) => index);
  const sections = starts.map((from, index) => text.slice(from, starts[index + 1] ?? text.length));
  // A section that is merged in by an alias may be anywhere.
  const aliases = new Set(
    sections.filter(isAboutRedis).flatMap((section) => [...section.matchAll(/\*([\w-]+)/g)].map(([, name]) => name)),
  );
  const isKept = (section: string): boolean =>
    isAboutRedis(section) || [...section.matchAll(/&([\w-]+)/g)].some(([, name]) => aliases.has(name));
  const head = text.slice(0, starts[0] ?? text.length);
  return head + sections.map((section) => (isKept(section) ? section : section.replace(/[^\r\n]/g, ' '))).join('');
}
