import type { Context, Progress } from '../../common/command/context.ts';
import { milliseconds } from '../../common/text/layout.ts';
import { signalWithin } from '../../common/time/deadline.ts';
import { oneTarget } from '../../stack/one-target.ts';
import { coverageOf } from '../archive/format/coverage.ts';
import { type ArchiveEvent, keepArchive } from '../archive/index.ts';
import { originOf } from '../backup/catalogue/identity.ts';
import { createEncryption } from '../backup/encryption/index.ts';
import { type ScratchChoice, scratchOf } from '../backup/scratch/index.ts';
import { chosenStore } from '../backup/stores/chosen-store.ts';

interface ArchiveRequest extends ScratchChoice, Progress {
  target?: string | undefined;
  store?: string | undefined;
  recipients: readonly string[];
  everyMs: number;
  backupEveryMs: number;
  /** How often a restore is tested; null: never. */
  testEveryMs: number | null;
  onEvent(event: ArchiveEvent): void;
}

export interface StoppedArchive {
  /** The address of the store. */
  store: string;
  hasBegun: boolean;
  /** A server gave no offset, so `covered` ends when its last write arrived, which may be long after it was made. */
  endsByArrival?: boolean;
  /** The period that can be restored. Null: nothing, as the store has no backup. Undefined: it wasn't checked. */
  covered?: Awaited<ReturnType<typeof coverageOf>> | undefined;
}

const reportEveryMs = 10_000;
/** Time for reading the store after the archive has stopped. */
const lastCheckMs = 10_000;

/** `rediscue archive`: records all writes until the signal aborts. */
export async function archiveWrites(request: ArchiveRequest, context: Context): Promise<StoppedArchive> {
  const { everyMs, backupEveryMs, testEveryMs } = request;
  const target = await oneTarget(request.target, context);
  const store = await chosenStore(request.store, context);
  const encrypt = await createEncryption({ recipients: request.recipients });
  let lag = '';
  let hasBegun = false;
  let isOffsetRefused = false;
  let lacksOffset = false;
  using _ = request.progress?.(() => `Recording ${target.fact.name}${lag}`);
  await keepArchive({
    target,
    store,
    encrypt,
    everyMs,
    backupEveryMs,
    test: testEveryMs === null ? null : { everyMs: testEveryMs, server: () => scratchOf(request, context) },
    reportEveryMs,
    onEvent: (event) => {
      if (event.event === 'following') hasBegun = true;
      if (event.event === 'end-unchecked' && event.why === 'no-offset') isOffsetRefused = true;
      if (event.event === 'stored') {
        lacksOffset = event.serverOffsets.includes(null);
        lag = `, ${event.lagMs === 0 ? 'everything is saved' : `${milliseconds(event.lagMs)} behind`}`;
      }
      request.onEvent(event);
    },
    signal: context.signal,
  });
  if (!hasBegun) return { store: store.address, hasBegun };
  const signal = signalWithin(lastCheckMs, new AbortController().signal);
  const covered = await coverageOf(store, originOf(target), signal).catch(() => undefined);
  return { store: store.address, hasBegun, covered, endsByArrival: isOffsetRefused || lacksOffset };
}
