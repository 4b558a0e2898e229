import { isDeepStrictEqual } from 'node:util';
import { printable } from '../../../common/text/printable.ts';
import { isUnknownCommand } from '../../../redis/errors/reply.ts';
import { type Ask, RedisError } from '../../../redis/index.ts';
import type { Manifest } from '../format/manifest.ts';
import type { ReadableStore } from '../format/shard-content.ts';
import { extraContent } from '../restore/extras.ts';
import { type Loss, lossIn } from '../restore/losses.ts';
import { createCommandOf, type IndexDefinition } from './create-command.ts';
import { indexesIn } from './list.ts';

/** Empty if the backup has none. */
export async function readDefinitions(
  readable: ReadableStore,
  { extras }: Manifest,
  signal: AbortSignal,
): Promise<IndexDefinition[]> {
  const extra = extras.find(({ what }) => what === 'indexes');
  return extra === undefined ? [] : JSON.parse(String(await extraContent(readable, extra, signal)));
}

function loseIndex(losses: Loss[], name: string, why: string): void {
  const loss = lossIn(losses, 'search-indexes', why);
  loss.count += 1;
  loss.names.push(printable(name));
}

/** Which indexes of a backup can be created on a server. `inSnapshot` counts those with and without a definition. */
export async function planIndexes(
  definitions: readonly IndexDefinition[],
  inSnapshot: number,
  ask: Ask,
  losses: Loss[],
): Promise<IndexDefinition[]> {
  if (definitions.length === 0 && inSnapshot === 0) return [];
  const [reply] = await ask([['FT._LIST']]);
  const present = indexesIn(reply) ?? [];
  const absent = definitions.filter(({ name }) => !present.includes(printable(name)));
  const whyNot = ({ command }: IndexDefinition): string | null => {
    if (isUnknownCommand(reply)) return 'it has no search module';
    return command === null ? "FT.INFO didn't show all of the definition, so use your own FT.CREATE" : null;
  };
  for (const each of absent) {
    const why = whyNot(each);
    if (why !== null) loseIndex(losses, each.name, why);
  }
  for (const { name, command } of definitions.filter((each) => !absent.includes(each))) {
    const own = createCommandOf((await ask([['FT.INFO', name]]))[0] ?? null);
    if (own !== null && command !== null && !isDeepStrictEqual(own, command))
      loseIndex(losses, name, 'it has another index of that name. Remove that with FT.DROPINDEX, and restore again');
  }
  const unnamed = inSnapshot - present.length - absent.length;
  if (unnamed > 0)
    lossIn(losses, 'search-indexes', 'the backup lacks their definitions, so use your own FT.CREATE').count = unnamed;
  return absent.filter((each) => whyNot(each) === null);
}

/** Before the keys are written, so that they are indexed as they come. One that is refused moves to the losses. */
export async function createIndexes(
  definitions: IndexDefinition[],
  servers: readonly Ask[],
  losses: Loss[],
): Promise<void> {
  for (const definition of definitions.splice(0)) {
    let refusal: RedisError | undefined;
    for (const ask of servers) {
      // A cluster may pass the command on by itself. Nothing else is run, whatever the file says.
      const [reply] = await ask([['FT.CREATE', ...(definition.command?.slice(1) ?? [])]]);
      if (reply instanceof RedisError && !/already exists/i.test(reply.text)) refusal ??= reply;
    }
    if (refusal === undefined) definitions.push(definition);
    else loseIndex(losses, definition.name, printable(refusal.text).slice(0, 200));
  }
}
