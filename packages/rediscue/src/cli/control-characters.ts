/** What we send to a terminal ourselves: colours, and what `Screen` draws with. */
const ownSequence = String.raw`\x1b\[(?:[\d;]*m|[HJK]|\?(?:1049|25|7)[hl])`;
const strayControl = new RegExp(String.raw`(${ownSequence}|\r?\n|\t)|\p{Cc}`, 'gu');

export const hasControls = (text: string): boolean => /\p{Cc}/u.test(text);

/** This form is also valid inside a string of JSON. */
const escapeAll = (text: string): string =>
  text.replace(/\p{Cc}/gu, (control) => `\\u${control.charCodeAt(0).toString(16).padStart(4, '0')}`);

/**
 * Makes control characters visible, so that a terminal doesn't obey them. Line breaks and colours stay, except within
 * these paths: only its name tells a folder's line break from ours.
 */
export function escapeControls(text: string, paths: readonly string[]): string {
  const named = paths.length === 0 ? text : text.replace(patternFor(paths), escapeAll);
  return named.replace(strayControl, (control, own?: string) => own ?? escapeAll(control));
}

/** A path may have been made relative, quoted, or wrapped and indented, so its parts count too. */
function patternFor(paths: readonly string[]): RegExp {
  const parts = paths.flatMap((path) => [path, ...[/\//, /[/' ]/, /[/' \n]/].flatMap((mark) => path.split(mark))]);
  const sources = [...new Set(parts)]
    .filter((part) => hasControls(part) && part.trim() !== '')
    .sort((one, other) => other.length - one.length)
    .map((part) => part.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&').replaceAll('\n', '\n *'));
  return new RegExp(sources.join('|') || '(?!)', 'g');
}
