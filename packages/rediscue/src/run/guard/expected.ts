import { neverEnough } from '../../diagnose/judge/causes/replication/never-enough.ts';
import type { Operation, Way } from '../plan/operation.ts';

/** What a change is meant to do, or checks itself. Everything else that the guard sees fails it. */
export interface Expected {
  /** Error replies by their first word. */
  errors?: readonly string[] | 'all';
  /** The user accepts that servers evict keys. */
  evictions?: boolean;
  /** It replaces the data on purpose. */
  otherData?: boolean;
  /** It writes keys, so a server may evict others to make room. */
  addsData?: boolean;
  /** The keys were compared right around a restart, which is more exact. */
  areKeysCompared?: boolean;
  /** An app hasn't logged in with its new password, so its errors may be still to come. */
  areLoginsUnknown?: boolean;
}

const logins = { errors: ['NOAUTH', 'WRONGPASS', 'NOPERM'] };
/** These steps call `refusedWrites` for the former primary. */
const failover = ({ mayDelete = false }: { mayDelete?: boolean }) => ({ errors: ['READONLY'], ...lostKeys(mayDelete) });
const lostKeys = (isAccepted: boolean): Expected => (isAccepted ? { otherData: true, evictions: true } : {});
const forward = (expected: Expected) => (_: unknown, way: Way) => (way === 'do' ? expected : {});

interface Settings {
  settings?: readonly { name: string; to: string }[];
  deletes?: true;
  mayDelete?: true;
  carried?: { use?: string };
}

function ofSettings({ settings = [], deletes, mayDelete }: Settings, way: Way): Expected {
  if (way === 'undo') return {};
  const stops = settings.some(({ name, to }) => name === 'min-replicas-to-write' && Number(to) === neverEnough);
  return { evictions: deletes ?? mayDelete ?? false, errors: stops ? ['NOREPLICAS'] : [] };
}

/** By kind of operation. A kind that isn't here may cause nothing. */
export const expectations: Readonly<Record<string, (input: Settings, way: Way) => Expected>> = {
  'set-config': ofSettings,
  'set-stack-directives': ofSettings,
  'restart-server': ofSettings,
  // These compare the server's log of refusals with what each client was allowed to do, and name the client.
  'set-rights': forward(logins),
  'set-passwords': forward(logins),
  'withdraw-passwords': forward(logins),
  // Clients whose user is switched off are meant to stay out.
  'kill-clients': forward(logins),
  'close-connections': forward(logins),
  'fail-over': failover,
  'check-clients': failover,
  'sentinel-failover': failover,
  'stack-failover': failover,
  'cluster-failover': ({ mayDelete }) => lostKeys(mayDelete ?? false),
  'delete-keys': (_, way) => ({ addsData: way === 'undo' }),
  'trim-stream': (_, way) => ({ addsData: way === 'undo' }),
  'restore-keys': () => ({ addsData: true }),
  'restore-server': () => ({ addsData: true, otherData: true }),
  'replace-container': ({ carried }) => ({ otherData: carried?.use === 'volume' }),
  'restore-folder': () => ({ otherData: true }),
  'copy-to-volume': () => ({ otherData: true }),
  'restore-volume': () => ({ otherData: true }),
  'repair-volume': () => ({ otherData: true }),
  'repair-data': () => ({ otherData: true }),
};

/** What these steps are meant to do together. */
export function expectedOf(operations: readonly Operation[], way: Way): Expected {
  const all = operations.map(({ kind, input }) => expectations[kind]?.(input as Settings, way) ?? {});
  return {
    errors: all.flatMap(({ errors = [] }) => errors),
    evictions: all.some(({ evictions }) => evictions),
    otherData: all.some(({ otherData }) => otherData),
    addsData: all.some(({ addsData }) => addsData),
  };
}

/** These steps are for a server that doesn't answer, so waiting for its counts would only delay the help. */
export const firstAid: readonly string[] = [
  'continue-process',
  'kill-script',
  'load-data',
  'run-container',
  'start-server',
];
/** No server notices these steps. */
export const onlyFiles: readonly string[] = ['create-file', 'edit-file'];
