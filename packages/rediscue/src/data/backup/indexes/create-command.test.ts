import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Reply } from '../../../redis/index.ts';
import { createCommandOf } from './create-command.ts';

const words = (line: string): Reply[] => line.split(' ');
const infoOf = (attributes: Reply[], more: Reply[] = []): Reply => [
  ...['index_name', 'shop'],
  ...['index_definition', ['key_type', 'HASH', 'prefixes', words('item: offer:'), 'default_score', '1']],
  ...['attributes', attributes, 'num_docs', 3],
  ...more,
];
const start = 'FT.CREATE shop ON HASH PREFIX 2 item: offer:';

test('an index of RediSearch', () => {
  const attributes = [
    'identifier title attribute name type TEXT WEIGHT 5 SORTABLE UNF NOSTEM',
    'identifier tags attribute tags type TAG SEPARATOR ; CASESENSITIVE',
    'identifier v attribute v type VECTOR algorithm HNSW data_type FLOAT32 dim 4 distance_metric L2 M 16 INDEXMISSING',
  ].map(words);
  expect(createCommandOf(infoOf(attributes, ['index_options', ['NOFREQS'], 'stopwords_list', []]))?.join(' ')).toBe(
    `${start} NOFREQS STOPWORDS 0 SCHEMA title AS name TEXT WEIGHT 5 NOSTEM SORTABLE UNF tags TAG SEPARATOR ; ` +
      'CASESENSITIVE v VECTOR HNSW 8 TYPE FLOAT32 DIM 4 DISTANCE_METRIC L2 M 16 INDEXMISSING',
  );
});

test('an index of Valkey Search', () => {
  const index = [...words('capacity 10240 dimensions 4 distance_metric L2 size 0 data_type FLOAT32'), 'algorithm'];
  const attributes = [
    words(
      'identifier tags attribute tags user_indexed_memory 0 type TAG SEPARATOR , CASESENSITIVE 0 size 0 SORTABLE 1',
    ),
    [...words('identifier v attribute v type VECTOR index'), [...index, words('name FLAT block_size 1024')]],
  ];
  expect(createCommandOf(infoOf(attributes, ['language', 'english']))?.join(' ')).toBe(
    `${start} SCHEMA tags TAG SEPARATOR , SORTABLE v VECTOR FLAT 6 DIM 4 DISTANCE_METRIC L2 TYPE FLOAT32`,
  );
});

test.each(['identifier v attribute v type VECTOR', 'identifier a attribute a type TEXT NEWFLAG'])(
  'no command is guessed for %s',
  (attribute) => expect(createCommandOf(infoOf([words(attribute)]))).toBeNull(),
);

test('any reply gives a command or null', async () => {
  const word = fc.constantFrom<Reply>('identifier', 'attribute', 'type', 'VECTOR', 'index', 'SORTABLE', '1', 2, null);
  await fc.assert(
    fc.property(fc.array(fc.array(fc.oneof(word, fc.array(word)))), (attributes) => {
      const command = createCommandOf(infoOf(attributes));
      expect(command?.every((each) => typeof each === 'string') ?? true).toBe(true);
    }),
  );
});
