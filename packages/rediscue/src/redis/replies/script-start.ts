// The first words of a Lua script. Apps paste values into a script's text, so only its code is kept.

const shownLength = 60;
const hidden = '…';

/** A server cuts the text, so a comment or a string may have no end. */
const token = new RegExp(
  [
    String.raw`(?<comment>--\[(?<outer>=*)\[[^]*?(?:\]\k<outer>\]|$)|--[^\r\n]*|^#![^\r\n]*|\s+)`,
    String.raw`(?<literal>\[(?<level>=*)\[[^]*?(?:\]\k<level>\]|$)|"(?:\\[^]|[^"\\])*"?|'(?:\\[^]|[^'\\])*'?)`,
    String.raw`(?<word>\w+)`,
    '[^]',
  ].join('|'),
  'g',
);
const cutMark = /\.\.\. \(\d+ more bytes\)$/;
const beforeCommand = /\b(?:redis|server)\.p?call ?\( ?$/;

/** A name as people write it, or a small number. Anything else may be an ID or a token. */
const isPlain = (word: string): boolean => /^(?:[A-Za-z_]{1,24}\d?|\d{1,3})$/.test(word);

/** Without comments, strings and long numbers. The names of the commands that it calls stay. */
export function scriptStart(body: string): string {
  const text = body.replace(cutMark, '');
  let start = '';
  for (const { 0: piece, groups = {} } of text.matchAll(token)) {
    let shown = /^[!-~]$/.test(piece) ? piece : hidden;
    if (groups.comment !== undefined) shown = start === '' || start.endsWith(' ') ? '' : ' ';
    else if (groups.word !== undefined) shown = isPlain(piece) ? piece : hidden;
    else if (groups.literal !== undefined)
      shown = beforeCommand.test(start) && /^(['"])[a-z]{2,20}\1$/i.test(piece) ? `'${piece.slice(1, -1)}'` : "'…'";
    if (start.length + shown.length > shownLength) return `${start.trimEnd()} ${hidden}`;
    start += shown === '`' ? hidden : shown;
  }
  return start === '' || text === body ? start.trimEnd() : `${start.trimEnd()} ${hidden}`;
}
