import { wrap } from '../common/text/layout.ts';
import type { Terminal } from './command.ts';

/** Commands in a sentence. They stay on one line, so that people can copy them. */
const command = /`[^`]*`/g;
const joiner = '\u00a0';

/**
 * Breaks long sentences between words for a terminal; other programs get them whole. Indented lines and those of a diff
 * stay as they are.
 */
export function sentences(text: string, { isTerminal, width }: Pick<Terminal, 'isTerminal' | 'width'>): string {
  if (!isTerminal) return text;
  const broken = (line: string) =>
    wrap(
      line.replace(command, (words) => words.replaceAll(' ', joiner)),
      width,
    ).map((part) => part.replaceAll(joiner, ' '));
  return text
    .split('\n')
    .flatMap((line) => (line.length <= width || /^[\s+@-]/.test(line) ? [line] : broken(line)))
    .join('\n');
}
