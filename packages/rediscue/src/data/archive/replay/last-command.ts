import { matchOf } from '../../../common/redis/command-match.ts';
import { restoreCommandNames } from '../../../common/redis/restore-commands.ts';
import type { ReadableStore } from '../../backup/format/shard-content.ts';
import { CommandScanner } from '../commands/command-scanner.ts';
import type { RenamedCommands } from '../commands/renamed-commands.ts';
import type { Route } from '../format/lineage.ts';
import { timeAt, timedStreamOf } from '../format/stream.ts';

/** Commands like the last one that came soon before it: a script deletes with many, and one of them is the last. */
interface EarlierCommands {
  count: number;
  /** The first of them. */
  offset: number;
  /** Unix time in milliseconds. */
  at: number;
}

export interface LastCommand {
  /** The offset of the command, or of its transaction. */
  offset: number;
  /** Unix time in milliseconds. */
  at: number;
  earlier: EarlierCommands | null;
  /** False: its key only begins with the last word. */
  isExact: boolean;
}

/** Two commands of one script are rarely further apart. */
const maxGapMs = 10_000;

/**
 * The last command on the route that begins with these words; null without one. The last word may be the beginning of a
 * key, unless a command has exactly this key. Commands of an earlier restore don't count: a repeated restore is for the
 * same accident.
 */
export async function lastCommand(
  readable: ReadableStore,
  route: Route,
  words: readonly string[],
  renamed: RenamedCommands,
  signal: AbortSignal,
): Promise<LastCommand | null> {
  const [name = '', ...rest] = words;
  const given = rest.map((word) => Buffer.from(word));
  const wanted = name.toUpperCase();
  const found: Record<'exact' | 'similar', Omit<LastCommand, 'isExact'> | null> = { exact: null, similar: null };
  const scanner = new CommandScanner({
    wants: (each) => ((renamed.get(each) ?? each) === wanted || each === wanted ? given.length : null),
    // One more than is compared: a longer key is another one.
    argumentBytes: 1 + Math.max(0, ...given.map(({ length }) => length)),
    offset: route.shard.offset,
  });
  for await (const { bytes, marks } of timedStreamOf(readable, route, signal))
    for (const command of scanner.scan(bytes)) {
      const match = restoreCommandNames.has(command.name) ? null : matchOf(command.arguments, given);
      if (match === null) continue;
      const { offset } = command;
      const at = timeAt(marks, offset);
      found[match] = following(found[match], { offset, at });
      if (match === 'exact') found.similar = following(found.similar, { offset, at });
    }
  const last = found.exact ?? found.similar;
  return last && { ...last, isExact: found.exact !== null };
}

function following(
  before: Omit<LastCommand, 'isExact'> | null,
  { offset, at }: { offset: number; at: number },
): Omit<LastCommand, 'isExact'> {
  if (before === null || at - before.at > maxGapMs) return { offset, at, earlier: null };
  // Several commands of one transaction are left out together.
  if (offset === before.offset) return before;
  const { count, ...first } = before.earlier ?? { count: 0, offset: before.offset, at: before.at };
  return { offset, at, earlier: { ...first, count: count + 1 } };
}
