import { printable } from '../../../common/text/printable.ts';
import type { KeyRecord, ValueType } from '../../../redis/rdb/index.ts';
import { backupErrors } from '../errors.ts';
import type { IndexDefinition } from '../indexes/create-command.ts';
import { planIndexes } from '../indexes/definitions.ts';
import { needsOf } from './commands/needs.ts';
import type { Dialect } from './commands/value.ts';
import { type BackupToRead, readDumps } from './dumps.ts';
import { addKey } from './key-names.ts';
import { type Loss, lossIn } from './losses.ts';
import { askOf, dumpBytesOf, kindOf, type Refusals, type Samples, type TriedServer, trySamples } from './trial.ts';

/** How the values of a backup get to a server. */
export interface Transfer {
  dialect: Dialect;
  /** By RESTORE, by ordinary commands, or not at all. Needs a record that was read to its end. */
  wayOf(key: KeyRecord): 'dump' | 'commands' | 'none';
  /** Whether a hash arrives without the TTLs of its fields. */
  losesFieldTtls(key: KeyRecord): boolean;
  /** The code of the function libraries that are to be loaded, in latin1. */
  libraries: string[];
  /** The search indexes that are to be created. */
  indexes: IndexDefinition[];
  losses: Loss[];
  /** How many keys are written with ordinary commands. */
  rewritten: number;
  /** The server was too full for the trial. */
  isUntried: boolean;
}

interface TransferRequest extends BackupToRead {
  servers: readonly TriedServer[];
  samples: Samples;
  indexes?: readonly IndexDefinition[] | undefined;
  /** Which keys are written beside the data that the servers have; absent if that is replaced. */
  only?: (key: KeyRecord) => boolean;
}

const firstWithProducers = 26;

/**
 * Finds out what the servers take, and what would be lost. Changes nothing. Throws `backup/not-taken` if they take no
 * writes, or a value is too long.
 */
export async function planTransfer(request: TransferRequest): Promise<Transfer> {
  const { servers, samples, only, signal } = request;
  const refusals = await trySamples(servers, samples, signal);
  const { dumps, commands, bulkBytes } = refusals;
  const now = Date.now();
  const noFieldTtls = commands.get('fieldTtls');
  const noFunctions = commands.get('functions');
  const isRefused = (key: KeyRecord) => (dumps.size > 0 && dumps.has(kindOf(key))) || dumpBytesOf(key) > bulkBytes;
  const whyNoCommands = ({ type }: KeyRecord) => whyNotWritten(type, refusals, only !== undefined);
  const transfer: Transfer = {
    dialect: { hasFieldTtls: noFieldTtls === undefined, hasStreamCounters: !commands.has('streamCounters'), now },
    wayOf: (key) => {
      if (!isRefused(key)) return 'dump';
      return whyNoCommands(key) === null ? 'commands' : 'none';
    },
    losesFieldTtls: (key) => noFieldTtls !== undefined && key.type === 'hash' && dumps.has(kindOf(key)),
    libraries: noFunctions === undefined ? [...samples.libraries] : [],
    indexes: [],
    losses: [],
    rewritten: 0,
    isUntried: refusals.isFull,
  };
  const { losses } = transfer;
  if (noFunctions !== undefined) for (const code of samples.libraries) loseLibrary(losses, code, noFunctions);
  for (const server of servers.slice(0, 1))
    transfer.indexes = await planIndexes(request.indexes ?? [], samples.searchIndexes, askOf(server, signal), losses);
  if (dumps.size === 0 && samples.maxElementBytes <= bulkBytes) return transfer;

  const tooLong = (bytes: number) =>
    backupErrors.notTaken({
      server: servers[0]?.server ?? '',
      reply: `one value takes ${bytes} bytes, and \`proto-max-bulk-len\` allows ${bulkBytes}`,
      isTooLong: true,
    });
  await readDumps(request, {
    wants: (key) => {
      if (!isRefused(key) || (key.expiresAt !== null && key.expiresAt <= now) || only?.(key) === false) return false;
      const why = whyNoCommands(key);
      if (why !== null) {
        const refused = dumps.get(kindOf(key));
        if (refused === undefined) throw tooLong(dumpBytesOf(key));
        addKey(lossIn(losses, 'keys', why === '' ? refused : `${refused}, and ${why}`), key);
        return false;
      }
      transfer.rewritten += 1;
      const mayLose = key.type === 'stream' ? key.rdbType >= firstWithProducers : key.type === 'hash' && !!noFieldTtls;
      return mayLose || key.contentBytes > bulkBytes;
    },
    onDump: (key, dump) => {
      const { fieldTtls, released, producers, maxElementBytes } = needsOf(dump, now);
      if (maxElementBytes > bulkBytes) throw tooLong(maxElementBytes);
      if (fieldTtls > 0 && noFieldTtls !== undefined) addKey(lossIn(losses, 'field-ttls', noFieldTtls), key);
      if (released > 0) addKey(lossIn(losses, 'released-entries', 'XNACK needs Redis 8.8, with RESTORE'), key);
      if (producers > 0) addKey(lossIn(losses, 'producers', 'IDMP needs Redis 8.6, with RESTORE'), key);
    },
  });
  return transfer;
}

/** Null if ordinary commands can write a value of this type, and empty if there are none for it. */
function whyNotWritten(type: ValueType, { commands }: Refusals, isBesideData: boolean): string | null {
  if (type === 'module' || type === 'array' || type === 'pathhash') return '';
  return commands.get(type) ?? commands.get('anyKey') ?? (isBesideData ? commands.get('someKeys') : null) ?? null;
}

/** Counts a function library as lost. Its code begins with `#!lua name=cart`. */
export function loseLibrary(losses: Loss[], code: string, why: string): void {
  const loss = lossIn(losses, 'functions', why);
  loss.count += 1;
  loss.names.push(printable(/^#!.*?\bname=(\S+)/.exec(code)?.[1] ?? 'without a name'));
}
