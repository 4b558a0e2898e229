import { plural } from '../../../common/text/plural.ts';
import { printable } from '../../../common/text/printable.ts';
import { type Answer, answerBy, firstKnown, unknown } from '../../../common/values/answer.ts';
import { infoNumber } from '../../../facts/servers/info.ts';
import { isErrorOf } from '../../../redis/errors/reply.ts';
import { type Ask, parseInfo, type Reply } from '../../../redis/index.ts';
import type { Target } from '../../../redis/target/index.ts';
import { namesText } from '../restore/key-names.ts';
import { askPrimaries } from '../sources/ask-primaries.ts';

/** The names in a reply to FT._LIST. Null if the user may not ask. A server without the command has no indexes. */
export function indexesIn(reply: Reply | undefined): string[] | null {
  if (Array.isArray(reply)) return reply.map((name) => printable(String(name))).toSorted();
  return isErrorOf(reply, 'no-right') ? null : [];
}

/** The search indexes of all primaries. Null: unknown. */
export async function readIndexes(target: Target, signal: AbortSignal): Promise<string[] | null> {
  const names: string[] = [];
  for await (const { replies } of askPrimaries(target, [['FT._LIST']], signal)) {
    const found = indexesIn(replies[0]);
    if (found === null) return null;
    names.push(...found);
  }
  return [...new Set(names)];
}

export const hasIndexes = (ask: Ask): Promise<Answer> =>
  firstKnown(
    async () => {
      const names = indexesIn((await ask([['FT._LIST']]))[0]);
      return names === null ? unknown('the user may not run FT._LIST') : answerBy(names.length > 0);
    },
    async () => {
      const count = infoNumber(parseInfo((await ask([['INFO', 'search']]))[0] ?? null), 'search_number_of_indexes');
      return count === undefined ? null : answerBy(count > 0);
    },
  );

export const indexesText = (names: string[]): string =>
  `${plural(names.length, 'search index', 'search indexes')} (${namesText({ count: names.length, names })})`;
