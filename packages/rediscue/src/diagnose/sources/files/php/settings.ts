import { usesOfFound } from '../code/client-uses.ts';
import { optionParts } from '../code/options.ts';
import type { Shape, Table } from '../code/shape.ts';
import type { Use } from '../reading.ts';
import { type ClientPart, useOf, type Value, wordsOf } from '../settings/index.ts';
import { fixedText } from '../settings/value.ts';
import { forms } from './forms.ts';

/** The library and purpose of a client, if they are known. */
export interface ClientKind {
  library: string | null;
  use: string | null;
}

const fields = {
  url: 'dsn',
  dsn: 'dsn',
  host: 'stream',
  hostname: 'stream',
  port: 'port',
  database: 'db',
  db: 'db',
  username: 'username',
  user: 'username',
  password: 'auth',
  auth: 'auth',
  ssl: 'tls',
  context: 'tls_params',
  scheme: 'scheme',
  path: 'socket',
};

/** Whether a table has a server's address. Without one, it isn't a client's settings. */
export const namesServer = ({ entries }: Table): boolean =>
  ['url', 'dsn', 'host', 'hostname'].some((key) => entries.has(key));

export const partsOf = (table: Table): ClientPart[] => optionParts(table, fields, forms);

/** The uses of a client with these parts. */
export function usesOfParts(parts: readonly ClientPart[], { library: id, use }: ClientKind): Use[] {
  const value = parts.find((part) => 'place' in part.value)?.value;
  const place = value && 'place' in value ? value.place : { file: '' };
  return usesOfFound({ library: { id, use }, parts, isOpen: true, place, holder: null });
}

/** One address, a list of servers, or options. */
export const usesOfShape = (shape: Shape, kind: ClientKind): Use[] =>
  usesOfParts(shape.kind === 'table' ? partsOf(shape) : (forms.dsn?.(shape) ?? []), kind);

/** The use that a connection's name shows; null for `default`. */
export const useOfName = (name: string): string | null => useOf(wordsOf(name));

/** A fixed text that is the address of a Redis, and not of something else. */
export const isRedisAddress = (value: Value): boolean => /^(rediss?|valkeys?):/i.test(fixedText(value) ?? '');
