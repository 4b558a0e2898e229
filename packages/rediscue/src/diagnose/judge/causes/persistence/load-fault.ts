import { basename } from 'node:path/posix';
import { replicatedCommands } from '../../../../common/redis/replicated-commands.ts';
import { numberText } from '../../../../common/text/number-text.ts';
import type { DataFact } from '../../../../facts/index.ts';
import { damageIn } from '../../../../redis/rdb/index.ts';
import type { CauseCode } from '../catalogue.ts';
import type { EndpointView } from '../define.ts';
import { appendOnlyOn, directive, isDown, type LogEvent, lastEvent } from '../live/index.ts';

type FileCheck = NonNullable<DataFact['snapshot']>;
type LoadCode = Extract<
  CauseCode,
  | 'persistence/snapshot-corrupt'
  | 'persistence/log-corrupt'
  | 'persistence/log-truncated'
  | 'persistence/format-too-new'
  | 'persistence/unknown-command'
>;

/** Why the server cannot read its data: at most one code, so that these causes never overlap. */
export interface LoadFault {
  code: LoadCode;
  /** The line of the log, when it says so itself. */
  event?: LogEvent;
  /** The check of the damaged file, when it was made. */
  file?: FileCheck;
  /** The server runs: it will only fail at its next start. */
  isLive: boolean;
}

const loadKinds = [
  'rdb-corrupt',
  'rdb-too-new',
  'rdb-needs-module',
  'aof-corrupt',
  'aof-truncated',
  'aof-unknown-command',
  'aof-manifest-bad',
  'aof-unreadable',
] as const;

/** Parts in the order in which they are loaded; the check of the manifest may be between them. */
const partsOf = (at: EndpointView): readonly FileCheck[] => at.get('data')?.appendOnly?.parts ?? [];

const isBroken = (file: FileCheck | null | undefined): boolean =>
  file?.state === 'damaged' || file?.state === 'truncated';

/** No server loads all of this part of a log. Only the commands of the last part may end early. */
const isBrokenPart = (part: FileCheck, index: number, parts: readonly FileCheck[]): boolean =>
  part.state === 'damaged' || (part.state === 'truncated' && (index < parts.length - 1 || part.isInSnapshot === true));

export function loadFault(at: EndpointView): LoadFault | null {
  return isDown(at) ? (fromLog(at) ?? fromFiles(at)) : (fromReplicaLog(at) ?? fromLiveFiles(at));
}

/** The server's own words about its last attempt to start. */
function fromLog(at: EndpointView): LoadFault | null {
  const log = at.get('log');
  if (log === undefined || log.ended === 'shutdown' || log.ended === 'ready') return null;
  const events = log.events.filter((event) => event.afterLastStart && loadKinds.some((kind) => kind === event.kind));
  const named = (...kinds: (typeof loadKinds)[number][]) =>
    events.findLast(({ kind }) => kinds.some((each) => each === kind));
  const withFile = (code: LoadCode, event: LogEvent, file: FileCheck | undefined): LoadFault => ({
    code,
    event,
    isLive: false,
    ...(file && { file }),
  });
  const snapshot = at.get('data')?.snapshot ?? undefined;
  const badPart = partsOf(at).find(({ state }) => state !== 'ok' && state !== 'not-checked');

  // A damaged byte may read as the type of a module: then the file itself shows it.
  const isDamaged = [snapshot, badPart].some(isBroken);
  const tooNew = named('rdb-too-new') ?? (isDamaged ? undefined : named('rdb-needs-module'));
  if (tooNew !== undefined)
    return withFile('persistence/format-too-new', tooNew, partsOf(at).find(isTooNew) ?? snapshot);
  // Redis reads a base of Valkey as commands, and calls them damaged.
  const unread = named('aof-corrupt');
  if (unread !== undefined && badPart !== undefined && isTooNew(badPart))
    return withFile('persistence/format-too-new', unread, badPart);
  const loaded = appendOnlyOn(at) === true ? partsOf(at)[0] : snapshot;
  const refusal = events.find((event) => refusesFormat(event, loaded));
  if (refusal !== undefined) return withFile('persistence/format-too-new', refusal, loaded);
  const shortened = named('aof-truncated');
  const isOnlyEnd = badPart === undefined || (badPart === partsOf(at).at(-1) && !partsOf(at).some(isBrokenPart));
  if (shortened !== undefined)
    return withFile(isOnlyEnd ? 'persistence/log-truncated' : 'persistence/log-corrupt', shortened, badPart);
  const unknown = named('aof-unknown-command');
  if (unknown !== undefined && !isDamaged && !isMisspelt(unknown.detail.command))
    return withFile('persistence/unknown-command', unknown, undefined);
  const log_ = named('aof-corrupt', 'aof-unknown-command', 'aof-manifest-bad');
  if (log_ !== undefined) return withFile('persistence/log-corrupt', log_, badPart);
  const missing = named('aof-unreadable');
  // The manifest names a part that is gone; a part that may not be read is `permission-denied`.
  if (missing?.detail.errno === 'ENOENT') return withFile('persistence/log-corrupt', missing, badPart);
  const damaged = named('rdb-corrupt', 'rdb-needs-module');
  if (damaged === undefined) return null;
  if (snapshot !== undefined && isTooNew(snapshot) && !isOfAppendOnly(at, damaged))
    return withFile('persistence/format-too-new', damaged, snapshot);
  // The base of an append-only file is a snapshot too.
  return isOfAppendOnly(at, damaged)
    ? withFile('persistence/log-corrupt', damaged, badPart)
    : withFile('persistence/snapshot-corrupt', damaged, snapshot);
}

/** A server calls a format that it doesn't know damage. Its other complaints count: it reads more than we do. */
function refusesFormat({ text, detail }: LogEvent, file: FileCheck | undefined): boolean {
  if (file?.newerFormat === 'version') return detail.how === 'unknown-type' && file.state === 'ok';
  if (file?.newerFormat !== 'compressed') return false;
  // In an append-only file, it reads the snapshot as commands.
  return detail.how === 'signature' || text.includes(`format reading the append only file ${basename(file.file)}`);
}

/** A damaged byte in the name of a command: `QET`. The length of the name is written before it, and is right. */
function isMisspelt(name = ''): boolean {
  const given = name.toUpperCase();
  // A real one may be as close to another: HEXPIRE and PEXPIRE.
  if (replicatedCommands.has(given)) return false;
  const differs = (command: string) => [...command].filter((letter, index) => letter !== given[index]).length;
  return (
    !/^[\w.|-]+$/.test(name) ||
    [...replicatedCommands].some((each) => each.length === given.length && differs(each) === 1)
  );
}

function isOfAppendOnly(at: EndpointView, event: LogEvent): boolean {
  const path = event.detail.path;
  return path === undefined ? appendOnlyOn(at) === true : /\.aof$|\.base\.rdb$|appendonlydir/.test(path);
}

/** A server that is down without a word: what its files themselves show. Only the ones that it would load count. */
function fromFiles(at: EndpointView): LoadFault | null {
  const data = at.get('data');
  if (data === undefined || data.state !== 'ok') return null;
  const found = (code: LoadCode, file: FileCheck): LoadFault => ({ code, file, isLive: false });
  if (appendOnlyOn(at) === true) {
    const parts = data.appendOnly?.parts ?? [];
    const newer = parts.find(isTooNew);
    if (newer !== undefined) return found('persistence/format-too-new', newer);
    const broken = parts.find((part, index) => part.state === 'missing' || isBrokenPart(part, index, parts));
    if (broken !== undefined) return found('persistence/log-corrupt', broken);
    const last = parts.at(-1);
    return last?.state === 'truncated' && directive(at, 'aof-load-truncated') === 'no'
      ? found('persistence/log-truncated', last)
      : null;
  }
  const { snapshot } = data;
  if (snapshot === null) return null;
  if (isTooNew(snapshot)) return found('persistence/format-too-new', snapshot);
  return isBroken(snapshot) ? found('persistence/snapshot-corrupt', snapshot) : null;
}

/** A replica that cannot read what its primary sends. */
function fromReplicaLog(at: EndpointView): LoadFault | null {
  if (at.info('master_link_status') !== 'down') return null;
  const event = lastEvent(at, 'rdb-too-new', 'rdb-needs-module');
  return event === undefined ? null : { code: 'persistence/format-too-new', event, isLive: true };
}

/** The server lives on what it has in memory; its next start would fail. */
function fromLiveFiles(at: EndpointView): LoadFault | null {
  const data = at.get('data');
  const log = appendOnlyOn(at);
  if (data === undefined || log === undefined || at.value('info') === undefined || at.info('loading') === '1')
    return null;
  if (log) {
    const broken = at.info('aof_rewrite_in_progress') === '0' ? data.appendOnly?.parts.find(isBrokenPart) : undefined;
    return broken === undefined ? null : { code: 'persistence/log-corrupt', file: broken, isLive: true };
  }
  const { snapshot } = data;
  return snapshot !== null && isBroken(snapshot) && at.info('rdb_bgsave_in_progress') === '0'
    ? { code: 'persistence/snapshot-corrupt', file: snapshot, isLive: true }
    : null;
}

/**
 * The snapshot names a key twice: it can be read, but no server loads it. A server says the same of zeros, which read
 * as one empty key after another.
 */
export function hasRepeatedKey({ event, file }: LoadFault): boolean {
  if (file?.repeatedKey !== undefined) return true;
  return event?.detail.how === 'repeated-key' && !isBroken(file) && !event.detail.reason?.startsWith("key '' ");
}

/** The damage may be in a snapshot that we can't read, so nothing shows where to cut the append-only file. */
export const isInNewerFormat = (at: EndpointView, { file }: LoadFault): boolean =>
  (file ?? partsOf(at)[0])?.newerFormat !== undefined;

const isTooNew = ({ state }: FileCheck): boolean => state === 'format-too-new';

/** `, at byte 12345 of 67890 (checksum)` as far as it is known. */
export function damage(fault: LoadFault): string {
  const { file } = fault;
  const event = fault.event?.detail.how === 'repeated-key' && !hasRepeatedKey(fault) ? undefined : fault.event;
  const offset = file?.offset ?? (event?.detail.offset === undefined ? null : Number(event.detail.offset));
  const reason = event?.detail.reason ?? (file?.reason == null ? event?.detail.how : damageIn(file.reason));
  const size = file === undefined || file.bytes <= 0 ? '' : ` of ${numberText(file.bytes)}`;
  return (
    `${offset === null || Number.isNaN(offset) ? '' : ` at byte ${numberText(offset)}${size}`}` +
    `${reason ? ` (${reason})` : ''}`
  );
}
