import { readFileSync } from 'node:fs';

const data = '(?:data|keys?|writes?|jobs?|values?|messages?)';
const aboutLoss = new RegExp(
  `\\blos(?:e|es|ing|t|s|ses)\\b|acknowledged|dbsize|digest|` +
    `\\b(?:keeps?|kept|every|all|same)\\b(?: \\S+){0,2} ${data}\\b|` +
    `\\b${data} (?:survives?|stays?|(?:is|are) (?:gone|kept|missing|back))`,
  'i',
);

/** Whether a text is about data that must not be lost. Names in code count word by word: `lostWrites`. */
const isAboutLoss = (text: string): boolean => aboutLoss.test(text.replace(/(?<=[a-z])(?=[A-Z])/g, ' '));

interface Thrown {
  name?: string | undefined;
  message: string;
  stack?: string | undefined;
  diff?: string | undefined;
}

/**
 * Data is mostly lost in a race, so a second try that passes proves nothing. An assertion checks for that if its test,
 * its line or its result says so. A time-out of the set-up is no such check.
 */
export function isLossCheck(test: string, { name, message, stack = '', diff = '' }: Thrown): boolean {
  return name === 'AssertionError' && [test, message, diff, lineOf(stack)].some(isAboutLoss);
}

function lineOf(stack: string): string {
  const [, file, line] =
    /^\s+at (?!.*node_modules)(?:.*\(|async )?(?:file:\/\/)?(\/[^:?]+)[^:]*:(\d+):\d+/m.exec(stack) ?? [];
  try {
    return readFileSync(file ?? '', 'utf8').split('\n')[Number(line) - 1] ?? '';
  } catch {
    return '';
  }
}
