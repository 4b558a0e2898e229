import { interpolate } from './interpolate.ts';
import type { Scope } from './scope.ts';
import { shellWords } from './shell-words.ts';

/** Stands for a value in a text, as one character that no command has. */
const sign = '\uE000';

/** A longer command is data. */
const maxLength = 4000;

/** The variable of a command whose value does not stay one word, or makes compose refuse it; null without one. */
export function needsQuotes(text: string, scope: Scope): string | null {
  if (text.length > maxLength || !text.includes('$')) return null;
  const names = [...new Set([...text.matchAll(/\$\{?([A-Za-z_]\w*)/g)].map(([, name = '']) => name))].slice(0, 20);
  const wordsWith = (value: (name: string) => string) =>
    shellWords(
      interpolate(text, (name) => {
        const found = scope(name);
        return found && { ...found, value: value(name) };
      }).value,
    );
  const isSplit = (name: string): boolean => {
    const value = scope(name)?.value ?? '';
    const meant = wordsWith((each) => (each === name ? sign : 'x'))?.map((word) => word.replaceAll(sign, () => value));
    const got = wordsWith((each) => (each === name ? value : 'x'));
    return meant !== undefined && value !== '' && JSON.stringify(got) !== JSON.stringify(meant);
  };
  return names.find(isSplit) ?? null;
}
