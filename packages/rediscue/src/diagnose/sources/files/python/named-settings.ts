import { type Meaning, meaningOf, wordsOf } from '../settings/index.ts';

/** The meaning of a setting's name. */
export interface NamedSetting extends Meaning {
  library: string | null;
  /** The setting may also be for another kind of server, so only a Redis address or a variable counts. */
  isOpen: boolean;
}

/** Settings of frameworks that are not called after Redis, in capitals. */
const frameworks = new Map<string, NamedSetting>();
for (const [library, use, names] of [
  [
    'celery',
    'QUEUE',
    'CELERY_BROKER_URL CELERY_BROKER BROKER_URL CELERY_BROKER_READ_URL CELERY_BROKER_WRITE_URL CELERY_BROKER_URI',
  ],
  [
    'celery',
    'RESULT',
    'CELERY_RESULT_BACKEND CELERY_BACKEND CELERY_BACKEND_URL CELERY_RESULT_BACKEND_URL CELERY_RESULT_URL ' +
      'RESULT_BACKEND RESULT_BACKEND_URL',
  ],
  [
    'flask-limiter',
    'RATELIMIT',
    'RATELIMIT_STORAGE_URI RATELIMIT_STORAGE_URL RATE_LIMIT_STORAGE_URI RATE_LIMIT_STORAGE_URL',
  ],
  ['socketio', 'PUBSUB', 'SOCKETIO_MESSAGE_QUEUE'],
  ['dramatiq', 'QUEUE', 'DRAMATIQ_BROKER_URL'],
  ['taskiq', 'QUEUE', 'TASKIQ_BROKER_URL'],
] as const)
  for (const name of names.split(' ')) frameworks.set(name, { setting: 'URL', use, library, isOpen: true });
for (const [use, names] of [
  ['QUEUE', 'CELERY_BROKER_USE_SSL BROKER_USE_SSL'],
  ['RESULT', 'CELERY_REDIS_BACKEND_USE_SSL REDIS_BACKEND_USE_SSL'],
] as const)
  for (const name of names.split(' ')) frameworks.set(name, { setting: 'TLS', use, library: 'celery', isOpen: true });

// Beside the primary's name, they have the login of the Sentinels.
for (const name of ['BROKER_TRANSPORT_OPTIONS', 'CELERY_BROKER_TRANSPORT_OPTIONS'])
  frameworks.set(name, { setting: 'SENTINEL_PASSWORD', use: 'QUEUE', library: 'celery', isOpen: true });

/** Prefixes of names of constants that hold a default, not a setting. */
const defaults =
  /^_*(?:DEFAULT|FALLBACK|EXAMPLE|SAMPLE)_|_(?:DEFAULT|ENV|ENV_VAR|ENVVAR|KEY|HELP|DESCRIPTION|REGEX|PATTERN)$/i;
const tests = new Set(['TEST', 'TESTS', 'TESTING', 'PYTEST', 'MOCK', 'FAKE', 'EXAMPLE', 'SAMPLE']);
/** A class of settings for tests. */
export const isTestClass = (name: string): boolean =>
  /^Test|Tests?(?:Config|Settings|ing\w*)?$|Testing|Mock|Fake|Dummy/.test(name);

/** The Redis setting that a variable, constant, field or key of that name holds; null if none. */
export function namedSetting(name: string): NamedSetting | null {
  const upper = name.toUpperCase();
  const own = frameworks.get(upper);
  if (own) return own;
  if (name.length > 120 || defaults.test(name) || wordsOf(name).some((word) => tests.has(word))) return null;
  const switched = /^(?:USE|ENABLE|WITH)_((?:REDIS|VALKEY)(?:_(?:CACHE|SESSIONS?|QUEUE))?)$/.exec(upper)?.[1];
  const meaning = meaningOf(switched ? `${switched}_ENABLED` : name);
  return meaning ? { ...meaning, library: null, isOpen: false } : null;
}
