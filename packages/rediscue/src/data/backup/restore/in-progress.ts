import { hostname, tmpdir } from 'node:os';
import { isRediscueError } from '../../../common/errors/errors.ts';
import { isOwnMachine } from '../../../common/network/own-machine.ts';
import { isRunning, ownIdentity, type ProcessIdentity } from '../../../common/os/identity.ts';
import { minuteMs } from '../../../common/time/duration.ts';
import { restoreName } from '../../../diagnose/sources/probes/server/own-traces.ts';
import { parseClientList } from '../../../redis/index.ts';
import type { Target } from '../../../redis/target/index.ts';
import { isOnThisMachine } from '../../../redis/target/on-this-machine.ts';
import { onlyIfUnusable } from '../../group/unusable.ts';
import { originOf } from '../catalogue/identity.ts';
import { discard, jsonContent } from '../format/objects.ts';
import { askPrimaries } from '../sources/ask-primaries.ts';
import { findSources, type SourceGroup } from '../sources/find.ts';
import type { BackupStore } from '../stores/index.ts';

/** A running restore leaves this in its store, for backups whose user may not list the server's clients. */
interface Notice extends ProcessIdentity {
  host: string;
  /** The target, and the addresses of its servers. */
  names: string[];
}

const prefix = 'restoring-';
const renewMs = 15_000;
const maxBytes = 1024 * 1024;

/** Every machine has the loopback address. */
const namesOf = (target: Target, groups: readonly SourceGroup[]): string[] => [
  `${isOnThisMachine(target) ? hostname() : ''} ${originOf(target)}`,
  ...groups
    .flatMap(({ candidates }) => candidates)
    .map(({ endpoint: { host, subject } }) => `${isOwnMachine(host) ? hostname() : ''} ${subject}`),
];

/** Shows in a store that a restore is writing to a target, until it is disposed of. The store may refuse that. */
export async function announceRestore(
  target: Target,
  store: BackupStore,
  signal: AbortSignal,
): Promise<AsyncDisposable> {
  const name = `${prefix}${Date.now()}-${process.pid}.json`;
  const names = namesOf(target, await findSources(target, signal));
  const notice: Notice = { ...ownIdentity(tmpdir()), host: hostname(), names };
  const put = () =>
    store
      .assertExists({ signal })
      .then(() => store.put(name, jsonContent(notice), { signal }))
      .catch(() => undefined);
  let putting = put();
  await putting;
  const renewal = setInterval(() => {
    putting = putting.then(put);
  }, renewMs).unref();
  return {
    [Symbol.asyncDispose]: async () => {
      clearInterval(renewal);
      await putting;
      await discard(store, name);
    },
  };
}

/** Whether a restore is going on, by the servers' clients or by the store. One that was killed doesn't count. */
export async function isBeingRestored(
  target: Target,
  groups: readonly SourceGroup[],
  store: BackupStore,
  signal: AbortSignal,
): Promise<boolean> {
  const signs = [hasRestoreClient(target, groups, signal), hasNotice(namesOf(target, groups), store, signal)];
  return (await Promise.all(signs.map((sign) => sign.catch(onlyIfUnusable(signal))))).includes(true);
}

/** A restore is connected to every primary, so one is enough. */
async function hasRestoreClient(target: Target, groups: readonly SourceGroup[], signal: AbortSignal): Promise<boolean> {
  for await (const { replies } of askPrimaries(target, [['CLIENT', 'LIST', 'TYPE', 'normal']], signal, groups))
    return (parseClientList(replies[0] ?? null) ?? []).some(({ name }) => name === restoreName);
  return false;
}

async function hasNotice(names: readonly string[], store: BackupStore, signal: AbortSignal): Promise<boolean> {
  for await (const { name, modifiedAt } of store.list(prefix, { signal })) {
    const notice = await readNotice(store, name, signal);
    if (notice === null) continue;
    const isAlive = notice.host === hostname() ? isRunning(notice) : Date.now() - modifiedAt.getTime() < minuteMs;
    if (!isAlive) await discard(store, name);
    else if (names.some((each) => notice.names?.includes(each))) return true;
  }
  return false;
}

/** Null if it is gone by now. */
async function readNotice(store: BackupStore, name: string, signal: AbortSignal): Promise<Notice | null> {
  const pieces: Buffer[] = [];
  try {
    for await (const piece of store.get(name, { signal, length: maxBytes })) pieces.push(piece);
    return JSON.parse(Buffer.concat(pieces).toString());
  } catch (error) {
    if (!isRediscueError(error) && !(error instanceof SyntaxError)) throw error;
    return null;
  }
}
