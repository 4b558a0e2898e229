import type { ClientLibrary, Takes } from '../../clients/types.ts';
import { usesOfFound } from '../code/client-uses.ts';
import { commonFields, optionParts } from '../code/options.ts';
import { asValue, type Shape, type Table } from '../code/shape.ts';
import type { Use } from '../reading.ts';
import { none, type Value } from '../settings/index.ts';
import { fixedText } from '../settings/value.ts';

/** The library and purpose that a settings file implies for a client. */
export interface ClientKind {
  library: string | null;
  use: string | null;
  /** Without an address it reads `REDIS_URL`, and then takes this machine's. */
  hasDefault: boolean;
}

const fields: Readonly<Record<string, Takes>> = {
  ...commonFields,
  redis_url: 'url',
  path: 'socket',
  socket: 'socket',
  ssl_params: 'tls_params',
  name: 'sentinel_name',
  sentinel_username: 'sentinel_username',
  sentinel_password: 'sentinel_password',
  cluster: 'cluster_nodes',
  nodes: 'cluster_nodes',
  redis: 'inner',
  servers: 'inner',
  server: 'inner',
  redis_server: 'inner',
};
const addresses = /^(?:url|uri|redis_url|host|hostname|sentinels|cluster|servers|redis_server)$/;
/** The variables and the default of a client without an address. */
const aloneOf = (library: string | null): NonNullable<ClientLibrary['alone']> => ({
  variable: library === 'anycable' ? 'ANYCABLE_REDIS_URL REDIS_URL' : 'REDIS_URL',
  address: 'redis://localhost:6379',
});

/** Whether options name a server. Without one, they aren't a client's options. */
export const namesServer = ({ entries }: Table): boolean => entries.keys().some((key) => addresses.test(key));

/** The uses of a client with these options. */
export function usesOfOptions(table: Table, kind: ClientKind, holder: string | null = null): Use[] {
  const { library: id, use, hasDefault } = kind;
  const library = { id, use, ...(hasDefault ? { alone: aloneOf(id) } : {}) };
  const parts = optionParts(table, fields).filter(
    ({ setting }) => setting !== 'SENTINEL_NAME' || table.entries.has('sentinels'),
  );
  return usesOfFound({ library, parts, isOpen: table.isOpen, place: table.place, holder });
}

/** The uses of a client whose one setting is its address. */
export function usesOfAddress(shape: Shape, kind: ClientKind): Use[] {
  if (shape.kind === 'table') return usesOfOptions(shape, kind);
  // If a client has several servers, the first represents all.
  const value = shape.kind === 'items' ? asValue(shape.items[0] ?? none) : asValue(shape);
  if (!('place' in value)) return [];
  const library = { id: kind.library, use: kind.use };
  return usesOfFound({ library, parts: [{ setting: 'URL', value }], place: value.place, holder: null });
}

/** A fixed text that is the address of a Redis, and not of something else. */
export const isRedisAddress = (value: Value): boolean => /^(rediss?|valkeys?|unix):\/\//i.test(fixedText(value) ?? '');
