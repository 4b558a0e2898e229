import { clean, wrap } from '../../common/text/layout.ts';

/** Every plan is printed as paragraphs with an empty line between them. An empty paragraph is left out. */
export const planText = (...paragraphs: (readonly string[])[]): string =>
  paragraphs
    .filter((lines) => lines.length > 0)
    .map((lines) => `${lines.join('\n')}\n`)
    .join('\n');

/** `text` after `label`. Its further lines begin below its first word. */
export const labelled = (label: string, text: string, width: number): string[] =>
  wrap(clean(text), width - label.length, ' '.repeat(label.length), label);

/** A note of a plan. `mark` is a sign and a space, such as `! ` for a warning. */
export const noteLines = (mark: string, text: string, width: number): string[] => labelled(`  ${mark}`, text, width);
