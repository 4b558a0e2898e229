import { type Meaning, meaningOf, useOf, wordsOf } from '../settings/index.ts';

/** The variable that sets a key: `Redis__Host` for `Redis:Host`. */
export const variableOfKey = (key: string): string => key.replaceAll(':', '__');

/** Services of Azure give connection strings under names of their own: `CUSTOMCONNSTR_Redis`. */
const connectionString = /^(?:CUSTOM|REDISCACHE|SQL|SQLAZURE|MYSQL)CONNSTR_/i;

/** The same key for all spellings of a variable, in lower case. */
export const keyOfVariable = (name: string): string =>
  name.replace(connectionString, 'ConnectionStrings:').replaceAll('__', ':').toLowerCase();

/** The Redis setting that a key names: `ConnectionStrings:Redis`, `Redis:Configuration`, `RedisSettings:Host`. */
export function meaningOfKey(key: string): Meaning | null {
  const parts = key.split(/:|__/);
  const last = parts.at(-1) ?? '';
  if (/^connectionstrings$/i.test(parts[0] ?? '') || parts.length === 1) {
    const words = wordsOf(last);
    const isAddress = words.some((word) => word === 'REDIS' || word === 'VALKEY');
    return meaningOf(last) ?? (isAddress ? { setting: 'URL', use: useOf(words.filter(isNoAddress)) } : null);
  }
  if (/^(?:Serilog|Logging|HealthChecks\w*)$/i.test(parts[0] ?? '')) return null;
  const isWhole = /^(?:configuration|connection|connectionstring|default)$/i.test(last);
  return meaningOf(isWhole ? [...parts.slice(0, -1), 'Url'].join('_') : parts.join('_'));
}

const isNoAddress = (word: string): boolean => !/^(?:CONNECTION|STRING|CONFIGURATION|CONN)$/.test(word);
