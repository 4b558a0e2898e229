import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { checkRdb } from './check-rdb.ts';
import { type CollectedKey, Collector } from './fixtures/collect.ts';
import { readSnapshot } from './read-snapshot.ts';

/**
 * Compares every file in a folder of snapshots with its contents: `RDB_CORPUS=folder`. The folder has subfolders with
 * `NAME.rdb` and `NAME.expected.json` (`dump.rdb`: `expected.json`).
 */
const corpus = process.env.RDB_CORPUS;

interface ExpectedContents {
  keys: (CollectedKey & { encoding_loaded?: string })[];
  aux: [string, string][];
  checksum: string | null;
  server: { version: string };
}

interface Damage {
  file: string;
  op: 'none' | 'truncate' | 'overwrite' | 'append' | 'delete';
  offset?: number;
}

describe.skipIf(!corpus)('damaged files of the corpus', () => {
  for (const server of corpus ? readdirSync(corpus).filter((name) => !name.endsWith('.md')) : [])
    test(server, async () => {
      const folder = join(corpus as string, server, 'damaged');
      const { files } = JSON.parse(readFileSync(join(folder, 'damage.json'), 'utf8')) as { files: Damage[] };
      for (const { file, op, offset } of files.filter((each) => each.file.endsWith('.rdb'))) {
        const { state, offset: found } = await checkRdb(join(folder, file));
        // Bytes behind the end are ignored; before format 5 there was no checksum that could show a changed bit.
        const isUnseen = op === 'none' || op === 'append' || (server === 'redis-2.4' && file === 'flip-value-bit.rdb');
        const seen = file === 'future-version.rdb' ? 'format-too-new' : 'damaged';
        if (op === 'truncate') expect({ file, state, found }).toEqual({ file, state: 'truncated', found: offset });
        else expect({ file, state }).toEqual({ file, state: isUnseen ? 'ok' : seen });
      }
    });
});

function elementsOf({ type, value }: Pick<ExpectedContents['keys'][number], 'type' | 'value'>): number {
  if (type === 'string') return 1;
  return type === 'stream' ? (value as { entries: unknown[] }).entries.length : (value as unknown[]).length;
}

describe.skipIf(!corpus)('corpus', () => {
  for (const server of corpus ? readdirSync(corpus) : [])
    for (const file of server.endsWith('.md')
      ? []
      : readdirSync(join(corpus as string, server)).filter((name) => name.endsWith('.rdb')))
      test(`${server}/${file}`, async () => {
        const folder = join(corpus as string, server);
        const expected = JSON.parse(
          readFileSync(
            join(folder, file === 'dump.rdb' ? 'expected.json' : file.replace('.rdb', '.expected.json')),
            'utf8',
          ),
        ) as ExpectedContents;
        const contents = new Collector();
        const report = await readSnapshot(join(folder, file), { contents });
        expect(report).toMatchObject({ damage: null, keys: expected.keys.length });
        const found = new Map(contents.keys.map((key) => [`${key.db} ${key.key}`, key]));
        for (const { encoding, encoding_loaded, ...key } of expected.keys) {
          const own = found.get(`${key.db} ${key.key}`);
          const hasTimes = key.type === 'hash' && (key.value as unknown[][])[0]?.length === 3;
          const { encoding: ownEncoding, elements, ...rest } = own as CollectedKey;
          if (key.type === 'hash' && !hasTimes)
            rest.value = (rest.value as unknown[][]).map((pair) => pair.slice(0, 2));
          expect(rest).toEqual(key);
          expect(elements).toBe(elementsOf(key));
          // Streams had no name in Redis 5, short strings no encoding of their own in 2.4.
          if (encoding !== 'unknown' && !(server === 'redis-2.4' && ownEncoding === 'embstr'))
            expect(ownEncoding).toBe(encoding_loaded ?? encoding);
        }
      });
});
