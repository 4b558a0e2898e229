import { z } from 'zod';
import { withoutTokens } from '../../common/redis/key-tokens.ts';
import { bytes } from '../../common/text/bytes.ts';
import { numberText } from '../../common/text/number-text.ts';
import { printable } from '../../common/text/printable.ts';
import { runErrors } from '../contract/errors.ts';
import { evictionFor } from '../harms/harms.ts';
import { type Copy, newCopy, savedIn } from '../keys/copies.ts';
import { maxPending, putBack } from '../keys/streams/put-back.ts';
import { type Entry, entriesOf, groupsOf, idAfter, isBefore, primaryOf } from '../keys/streams/stream.ts';
import { defineOperation } from '../plan/operation.ts';
import { redisCli } from '../servers/by-hand.ts';
import type { Tools } from '../servers/tools.ts';

const Input = z.object({
  /** When the plan was made. The step uses whichever server is the primary then. */
  server: z.string(),
  key: z.string(),
  /** This entry and all later ones stay. */
  minId: z.string(),
  /** When the plan was made. */
  entries: z.number(),
  length: z.number(),
  bytes: z.number(),
});

/** One line of JSON for each batch of entries, with one character for each byte. */
const copy: Copy = { file: 'trimmed-entries.jsonl', in: 'run' };

const entriesText = (count: number): string => `${numberText(count)} ${count === 1 ? 'entry' : 'entries'}`;

/** Removes the oldest entries of a stream, as far as every consumer group has acknowledged them. */
export const trimStreamStep = defineOperation('trim-stream', Input, {
  describe: ({ server, key, minId, entries, length, bytes: size }) => ({
    title: `Trim ${entriesText(entries)} that every group has acknowledged`,
    changes: [
      {
        what: printable(withoutTokens(key)),
        from: entriesText(length),
        to: entriesText(Math.max(0, length - entries)),
      },
    ],
    effect: 'destructive',
    saves: `the trimmed entries, about ${bytes(size)}`,
    undo: 'Put the entries back. Newer entries, groups and pending entries stay',
    commands: [redisCli(server, 'XTRIM', withoutTokens(key), 'MINID', minId)],
    seconds: Math.ceil(entries / 20_000),
  }),
  writesKeys: true,
  loses: (_, way) => ({ keys: way === 'do' ? 'own-copy' : 'on-request' }),
  foresee: async ({ bytes: size, entries, length }, tools, way) => {
    // The undo holds a copy of the whole stream for a moment.
    const why = way === 'do' || tools.acceptsDataLoss ? null : await evictionFor((size * length) / entries, tools);
    return why === null ? [] : [{ why, unless: 'If you can lose these keys, add --accept-data-loss.' }];
  },
  do: async ({ key, minId, entries: planned }, tools) => {
    const { at } = await primaryOf(key, tools.target, tools);
    const batchEnds: string[] = [];
    {
      // Closing the file syncs it: nothing is trimmed before all of it is on the disk.
      await using file = await newCopy(copy, tools, Buffer.alloc(0));
      let saved = 0;
      for await (const entries of entriesOf(at, key, `(${minId}`)) {
        const texts = entries.map(([id, ...fields]) => [id, ...fields.map((field) => field.toString('latin1'))]);
        await file.add(Buffer.from(`${JSON.stringify(texts)}\n`));
        batchEnds.push(idAfter(entries.at(-1)?.[0] ?? '0-0'));
        saved += entries.length;
        tools.progress(`saving ${numberText(saved)} of ${entriesText(planned)}`);
      }
    }
    let trimmed = 0;
    for (const end of batchEnds) {
      // A group may have been added, or set back, since the plan was made.
      const [slowest] = await groupsOf(at, key);
      if (slowest === undefined || isBefore(slowest.needs, end)) {
        const why = slowest ? `the group ${printable(slowest.name)} needs the others now` : 'it has no group any more';
        const text = `${entriesText(trimmed)} trimmed`;
        return { text, failure: `${text}. It stopped because ${why}`, data: { trimmed } };
      }
      trimmed += Number(await at.call('XTRIM', key, 'MINID', end));
      tools.progress(`trimming ${numberText(trimmed)} of ${entriesText(planned)}`);
    }
    return { text: `${entriesText(trimmed)} saved and trimmed`, data: { trimmed } };
  },
  // XTRIM has reported what it removed.
  check: async () => null,
  objection: async ({ key }, tools) => {
    const { at, type } = await primaryOf(key, tools.target, tools);
    if (type !== 'stream') return `the stream ${printable(withoutTokens(key))} is gone`;
    const pending = (await groupsOf(at, key)).reduce((sum, group) => sum + group.pending, 0);
    return pending > maxPending
      ? `the stream has ${numberText(pending)} pending entries, ` +
          `and copying more than ${numberText(maxPending)} would block Redis`
      : null;
  },
  undo: async ({ key }, tools) => {
    const { at, type } = await primaryOf(key, tools.target, tools);
    if (type !== 'stream') throw runErrors.notPossible({ why: 'the stream is gone', instead: null });
    return `${entriesText(await putBack(at, key, savedEntries(tools)))} put back`;
  },
});

/** A line that a crash has cut off is left out: its entries were not trimmed, or are in the next file. */
async function* savedEntries(tools: Tools): AsyncGenerator<Entry[]> {
  const files: AsyncIterable<Buffer>[] = [];
  for await (const file of savedIn(copy, tools)) files.unshift(file);
  for (const file of files) {
    let parts: Buffer[] = [];
    for await (let chunk of file) {
      for (let end = chunk.indexOf('\n'); end >= 0; end = chunk.indexOf('\n')) {
        const batch = JSON.parse(Buffer.concat([...parts, chunk.subarray(0, end)]).toString()) as string[][];
        yield batch.map(([id = '', ...fields]): Entry => [id, ...fields.map((field) => Buffer.from(field, 'latin1'))]);
        parts = [];
        chunk = chunk.subarray(end + 1);
      }
      parts.push(chunk);
    }
  }
}
