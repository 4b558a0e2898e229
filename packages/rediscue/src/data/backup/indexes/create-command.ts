import { namedFields, type Reply, text } from '../../../redis/index.ts';

// Sources: `info_command.c` of RediSearch, and the page on FT.INFO of Valkey Search.

/** A search index, as a backup has it beside the keys. `command` is null if FT.INFO doesn't show all of it. */
export interface IndexDefinition {
  name: string;
  command: string[] | null;
}

type Fields = ReadonlyMap<string, Reply>;

/** By their names in FT.INFO. */
const definitionOptions = {
  filter: 'FILTER',
  default_language: 'LANGUAGE',
  language_field: 'LANGUAGE_FIELD',
  score_field: 'SCORE_FIELD',
  payload_field: 'PAYLOAD_FIELD',
};
/** RediSearch shows these although nobody has set them, and Valkey Search refuses some. */
const usualValues = new Set(['', 'english', '__language', '__score', '__payload']);

/** In the order that FT.CREATE wants. RediSearch shows them as single words, and Valkey Search with 0 or 1. */
const flags = ['NOSTEM', 'CASESENSITIVE', 'WITHSUFFIXTRIE', 'INDEXEMPTY', 'INDEXMISSING', 'SORTABLE', 'UNF', 'NOINDEX'];
const vectorOptions: Readonly<Record<string, string>> = {
  DATATYPE: 'TYPE',
  DIM: 'DIM',
  DIMENSIONS: 'DIM',
  DISTANCEMETRIC: 'DISTANCE_METRIC',
  M: 'M',
  EFCONSTRUCTION: 'EF_CONSTRUCTION',
  EFRUNTIME: 'EF_RUNTIME',
};
const known = new Set([
  ...['IDENTIFIER', 'ATTRIBUTE', 'TYPE', 'WEIGHT', 'SEPARATOR', 'COORDSYSTEM', 'ALGORITHM', 'NAME'],
  ...['SIZE', 'CAPACITY', 'BLOCKSIZE', 'USERINDEXEDMEMORY', 'INDEX'],
  ...Object.keys(vectorOptions),
]);

const wordOf = (reply: Reply | undefined): string => (typeof reply === 'number' ? String(reply) : (text(reply) ?? ''));
const listOf = (reply: Reply | undefined): Reply[] => (Array.isArray(reply) ? reply : []);
const counted = (name: string, words: readonly string[]): string[] => [name, String(words.length), ...words];

/** The FT.CREATE for what FT.INFO says about an index. Null if that has anything that this can't express. */
export function createCommandOf(info: Reply): string[] | null {
  const fields = namedFields(info);
  const definition = namedFields(fields?.get('index_definition') ?? null);
  const schema = listOf(fields?.get('attributes')).map((each) => attributeWords(listOf(each)));
  if (!fields || !definition || schema.length === 0 || schema.includes(null)) return null;
  return [
    'FT.CREATE',
    wordOf(fields.get('index_name')),
    ...optionWords(fields, definition),
    'SCHEMA',
    ...schema.flatMap((words) => words ?? []),
  ];
}

function optionWords(fields: Fields, definition: Fields): string[] {
  const prefixes = listOf(definition.get('prefixes')).map(wordOf);
  const score = wordOf(definition.get('default_score'));
  const stopWords = fields.get('stopwords_list') ?? fields.get('stop_words');
  const language = wordOf(fields.get('language'));
  return [
    ...['ON', wordOf(definition.get('key_type'))],
    ...(prefixes.join('') === '' ? [] : counted('PREFIX', prefixes)),
    ...Object.entries(definitionOptions).flatMap(([name, option]) => {
      const value = wordOf(definition.get(name));
      return usualValues.has(value) ? [] : [option, value];
    }),
    ...(usualValues.has(language) ? [] : ['LANGUAGE', language]),
    ...(score === '' || Number(score) === 1 ? [] : ['SCORE', score]),
    ...(wordOf(definition.get('indexes_all')) === 'true' ? ['INDEXALL', 'ENABLE'] : []),
    ...listOf(fields.get('index_options')).map(wordOf),
    ...(wordOf(fields.get('with_offsets')) === '0' ? ['NOOFFSETS'] : []),
    ...(fields.has('punctuation') ? ['PUNCTUATION', wordOf(fields.get('punctuation'))] : []),
    ...(fields.has('min_stem_size') ? ['MINSTEMSIZE', wordOf(fields.get('min_stem_size'))] : []),
    ...(stopWords === undefined ? [] : counted('STOPWORDS', listOf(stopWords).map(wordOf))),
  ];
}

/** Adds the properties of an attribute, also nested ones, in upper case and without underscores. False: one is new. */
function readProperties(items: readonly Reply[], found: Map<string, string>): boolean {
  for (let at = 0; at < items.length; at += 1) {
    const [name, next] = [wordOf(items[at]).toUpperCase().replaceAll('_', ''), items[at + 1]];
    const isBare = flags.includes(name) && !['0', '1'].includes(wordOf(next));
    if (!flags.includes(name) && !known.has(name)) return false;
    if (!isBare) at += 1;
    if (!isBare && Array.isArray(next)) {
      if (!readProperties(next, found)) return false;
    } else found.set(name, isBare ? '1' : wordOf(next));
  }
  return true;
}

function attributeWords(items: readonly Reply[]): string[] | null {
  const found = new Map<string, string>();
  if (!readProperties(items, found)) return null;
  const [path, name, type] = [found.get('IDENTIFIER'), found.get('ATTRIBUTE'), found.get('TYPE')];
  const [weight = '1', separator, coordinates] = ['WEIGHT', 'SEPARATOR', 'COORDSYSTEM'].map((each) => found.get(each));
  const vector = type === 'VECTOR' ? vectorWords(found) : [];
  if (!path || !name || !type || vector === null) return null;
  return [
    ...[path, ...(name === path ? [] : ['AS', name]), type, ...vector],
    ...(Number(weight) === 1 ? [] : ['WEIGHT', weight]),
    ...(separator ? ['SEPARATOR', separator] : []),
    ...(coordinates ? [coordinates] : []),
    ...flags.filter((flag) => found.get(flag) === '1'),
  ];
}

/** Before 2.10, RediSearch doesn't show a vector's dimensions. */
function vectorWords(found: ReadonlyMap<string, string>): string[] | null {
  const algorithm = found.get('ALGORITHM') ?? found.get('NAME');
  const words = [...found].flatMap(([name, value]) => {
    const option = vectorOptions[name];
    return option === undefined ? [] : [option, value];
  });
  return algorithm && words.includes('DIM') ? counted(algorithm, words) : null;
}
