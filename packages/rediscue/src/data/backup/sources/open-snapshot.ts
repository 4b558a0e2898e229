import { isRediscueError } from '../../../common/errors/errors.ts';
import { numberText } from '../../../common/text/number-text.ts';
import { replyClass } from '../../../redis/errors/reply.ts';
import { replicationErrors } from '../../../redis/replication/errors.ts';
import type { Target } from '../../../redis/target/index.ts';
import { backupErrors } from '../errors.ts';
import type { Manifest } from '../format/manifest.ts';
import { notDumped } from '../format/not-dumped.ts';
import { indexesText } from '../indexes/list.ts';
import { namesText } from '../restore/key-names.ts';
import { type AttachedSource, attach } from './attach.ts';
import type { SourceGroup } from './find.ts';
import { type ScannedServer, scanServer } from './scan.ts';

type OpenedSnapshot = (AttachedSource | ScannedServer) &
  Pick<ScannedServer, 'hasExactExpiry' | 'streamRefusal'> & {
    /** Once the snapshot was read: what it lacks because the keys were read one by one. */
    notSaved(): Manifest['notSaved'];
    /** Why they were, if they were. */
    whyScanned?: string;
  };

interface SnapshotOptions {
  greeting?: Parameters<typeof attach>[3];
  /** Also reads key by key where a snapshot would harm the server. */
  mayScanInstead?: boolean;
}

const objections: readonly string[] = [backupErrors.table.noDiskSpace.code, backupErrors.table.plantedFile.code];

/** The snapshot of a group of servers, as they send it to a replica, or key by key where that is refused. */
export async function openSnapshot(
  group: SourceGroup,
  target: Target,
  signal: AbortSignal,
  { greeting, mayScanInstead = false }: SnapshotOptions = {},
): Promise<OpenedSnapshot> {
  try {
    return {
      ...(await attach(group, target, signal, greeting)),
      notSaved: () => [],
      streamRefusal: () => null,
      hasExactExpiry: true,
    };
  } catch (error) {
    const codes = [replicationErrors.table.refused.code, ...(mayScanInstead ? objections : [])];
    if (!isRediscueError(error) || !codes.includes(error.code)) throw error;
    const kind = replyClass(error.message);
    // A replica that has lost its primary may have old keys, or none.
    if (kind === 'unavailable') throw error;
    try {
      const scanned = await scanServer(group, target, signal);
      return { ...scanned, whyScanned: error.message, notSaved: () => lacksOf(scanned, error.message) };
    } catch (second) {
      // If the server supports replication, that refusal explains the problem best.
      const isRefusedToo = isRediscueError(second) && second.code === backupErrors.table.notScanned.code;
      throw isRefusedToo && kind !== 'unknown-command' ? error : second;
    }
  }
}

function whyNoIndexes(names: string[] | null): string | null {
  if (names === null) return 'FT._LIST was refused, so the server may have had some';
  return names.length === 0
    ? null
    : `the server had ${indexesText(names)}, which only a restore with --to creates again`;
}

const lacksOf = (
  { functionsRefusal, withRules, searchIndexes, streamRefusal }: ScannedServer,
  refusal: string,
): Manifest['notSaved'] =>
  Object.entries({
    'a single point in time': `its keys were read one after the other while programs could write, because ${refusal}`,
    functions: functionsRefusal,
    'how many entries were ever added to streams, and read by their groups': streamRefusal(),
    [notDumped.indexes]: whyNoIndexes(searchIndexes),
    [notDumped.rules]:
      withRules.count === 0
        ? null
        : `DUMP left out the rules of ${numberText(withRules.count)} time series (${namesText(withRules)}), which ` +
          'only TS.CREATERULE brings back',
  }).flatMap(([what, why]) => (why === null ? [] : [{ what, why }]));
