import type { Environment } from '../../../../redis/target/index.ts';
import { linesOf } from '../lines.ts';
import type { ReadingProblem, Variable } from '../reading.ts';
import { assignmentIn, literalOf, meaningOf, parseShell, startOf } from '../shell/index.ts';

/** The most characters that all values may grow to. */
const budget = 1024 * 1024;

/**
 * The variables that an `.envrc` exports without a condition. It is a shell script, and is never run. So the output of
 * commands is unknown, and blocks are skipped.
 */
export function readEnvrc(
  file: string,
  text: string,
  environment: Environment,
): { variables: Variable[]; problems: ReadingProblem[] } {
  const lines = linesOf(file, text);
  const found = new Map<string, Variable>();
  const local = new Map<string, string | null>();
  const lookup = (name: string): string | undefined => {
    if (local.has(name)) return local.get(name) ?? undefined;
    return Object.hasOwn(environment, name) ? environment[name] : undefined;
  };
  let spent = 0;
  for (const command of parseShell(text)) {
    if (command.depth > 0 || command.end === '|') continue;
    const isExport = literalOf(command.words[0]) === 'export';
    const exported = isExport ? command.words.slice(1).flatMap((word) => assignmentIn(text, word) ?? []) : [];
    const own = command.words.length === 0 ? command.assignments : exported;
    for (const { name, value } of own) {
      const plain = meaningOf(value, lookup);
      // bash takes the half of a Windows line end for a character of the value.
      const meant = text[value.to] === '\r' && plain.value !== null ? { ...plain, value: `${plain.value}\r` } : plain;
      spent += meant.value?.length ?? 0;
      if (spent > budget)
        return {
          variables: [...found.values()],
          problems: [
            {
              place: lines.at(value.from),
              why: 'the values grow beyond what is read; the rest of the file is left out',
            },
          ],
        };
      local.set(name, meant.value);
      if (!isExport && !found.has(name)) continue;
      found.set(name, {
        name,
        value: meant.value,
        place: lines.at(startOf(text, value)),
        ...(meant.from === null ? {} : { from: { what: meant.from, place: null } }),
      });
    }
  }
  return { variables: [...found.values()], problems: [] };
}
