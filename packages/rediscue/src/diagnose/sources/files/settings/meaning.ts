import type { Setting } from '../environment/names.ts';
import { partsOfName, wordsOf } from './name-parts.ts';

/** The meaning of a setting: one part of a connection to a Redis, for one use. */
export interface Meaning {
  setting: Setting;
  /** `CACHE`, `QUEUE`, …; null for the application's one Redis. */
  use: string | null;
}

/** The variable that would say the same: `REDIS_CACHE_URL`. */
export const meansOf = ({ setting, use }: Meaning): string =>
  use === null ? `REDIS_${setting}` : `REDIS_${use}_${setting}`;

const wordsOfList = (text: string): Set<string> => new Set(text.split(' '));

/** Words that say nothing of the use. */
const plainWords = wordsOfList(
  'SPRING DATA QUARKUS MICRONAUT JHIPSTER APP APPLICATION MY CONFIG CONF CFG SETTINGS PROPERTIES OPTIONS OPTION ' +
    'OPTS PARAMS DEFAULT MAIN SERVER SERVERS CONN CONNECTION CLIENT CLIENTS STANDALONE SINGLE ' +
    ('STORAGE STORE INFRA DB DATABASE DATABASES DATASOURCE DATASOURCES COM ORG NET IO ENV VAR S C THE OF E K KEY ' +
      'BASE COMMON GLOBAL MASTER PRIMARY INSTANCE INSTANCES CLUSTER NODE STACKHERO HEROKU RAILWAY'),
);

/** Uses that show in a name without `REDIS`. */
const knownUses = wordsOfList('CACHE SESSION QUEUE PUBSUB');

const plurals: Readonly<Record<string, string>> = {
  SESSIONS: 'SESSION',
  CACHES: 'CACHE',
  CACHING: 'CACHE',
  QUEUES: 'QUEUE',
};

/** The meaning of a name that contains `redis` or `valkey`; null if it isn't about a connection. */
export function meaningOf(name: string): Meaning | null {
  const parts = partsOfName(name);
  if (parts === null) return null;
  const { before, after, setting } = parts;
  // `queuesNonQuorumPort` is no part of how the server itself is reached.
  if (after.length > 2 || ownWords([...before, ...after]).length > 3) return null;
  return { setting, use: useOf([...before, ...after]) };
}

/** The use that words around `REDIS` name; null for none. */
export function useOf(words: readonly string[]): string | null {
  const own = ownWords(words);
  // A name of its own must not end in a word that makes it another thing's, such as API.
  while (/^(API|SERVICE|TLS)$/.test(own.at(-1) ?? '')) own.pop();
  return own.length === 0 || own.length > 3 ? null : own.join('_');
}

const ownWords = (words: readonly string[]): string[] =>
  words
    .filter((word) => !plainWords.has(word) && word !== 'REDIS' && word !== 'VALKEY' && !/^\d+$/.test(word))
    .map((word) => plurals[word] ?? word);

/**
 * The use in a variable's name: `CACHE` of `REDIS_CACHE_ADDR`. In a name without `REDIS`, only well-known uses count.
 */
export function useOfVariable(name: string): string | null {
  const meaning = meaningOf(name);
  if (meaning) return meaning.use;

  return (
    wordsOf(name)
      .map((word) => plurals[word] ?? word)
      .find((word) => knownUses.has(word)) ?? null
  );
}
