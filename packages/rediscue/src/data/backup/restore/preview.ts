import { isRediscueError } from '../../../common/errors/errors.ts';
import { plural } from '../../../common/text/plural.ts';
import type { Target } from '../../../redis/target/index.ts';
import { backupErrors } from '../errors.ts';
import type { IndexDefinition } from '../indexes/create-command.ts';
import { findSources } from '../sources/find.ts';
import type { BackupToRead } from './dumps.ts';
import { type Loss, lossLines } from './losses.ts';
import { coverageLines, type SlotCoverage, slotCoverage } from './slot-coverage.ts';
import { findStrays, type StrayKeys, strayDocument, strayLines } from './stray-keys.ts';
import { assertAcceptable, openDestination } from './to-server.ts';
import { planTransfer, type Transfer } from './transfer.ts';
import { proveAndSample } from './trial.ts';
import type { Destination } from './write-backup.ts';

/** How a target would get some keys, or all. Changes nothing. Throws `backup/not-taken`. */
export async function previewTransfer(
  target: Target,
  request: Omit<Parameters<typeof planTransfer>[0], 'servers'>,
): Promise<Transfer> {
  const servers: Destination[] = [];
  try {
    for (const group of await findSources(target, request.signal))
      servers.push(await openDestination(group, target, [], request.signal));
    return await planTransfer({ ...request, servers });
  } finally {
    for (const { connection } of servers) connection.close();
  }
}

/** The effects of a full restore on the values, for its plan. */
export interface Preview {
  losses: Loss[];
  /** Keys that are written with ordinary commands. */
  rewrittenKeys: number;
  /** False if the server takes no writes now, so that losses are unknown. */
  isTried: boolean;
  strayKeys: StrayKeys | null;
  slots: SlotCoverage;
}

interface Situation {
  /** The backup was made of a server's files. */
  isFile: boolean;
  /** If not, nothing can be tried. */
  takesWrites: boolean;
  acceptsLosses: boolean;
  indexes: readonly IndexDefinition[];
}

/** Null for a damaged backup: the restore verifies it, and reports that. Throws where the restore would refuse. */
export async function previewRestore(
  target: Target,
  backup: BackupToRead,
  { isFile, takesWrites, acceptsLosses, indexes }: Situation,
): Promise<Preview | null> {
  const { readable, manifest, signal } = backup;
  const samples = await proveAndSample(backup).catch((error: unknown) => {
    if (isRediscueError(error) && error.code !== backupErrors.table.newerData.code && !signal.aborted) return null;
    throw error;
  });
  if (samples === null) return null;
  const transfer = takesWrites ? await previewTransfer(target, { ...backup, samples, indexes }) : null;
  assertAcceptable(transfer?.losses ?? [], manifest, target, acceptsLosses);
  return {
    losses: transfer?.losses ?? [],
    rewrittenKeys: transfer?.rewritten ?? 0,
    isTried: transfer !== null && !transfer.isUntried,
    strayKeys: strayDocument(await findStrays(readable, manifest, signal)),
    slots: await slotCoverage(backup, await findSources(target, signal), isFile),
  };
}

export function previewLines(server: string, preview: Preview | null): string[] {
  if (preview === null) return [];
  const { slots, rewrittenKeys, losses, isTried, strayKeys } = preview;
  const rewritten = `It refuses RESTORE for ${plural(rewrittenKeys, 'key')}, so ordinary commands are used instead.`;
  return [
    ...coverageLines(slots),
    ...(rewrittenKeys === 0 ? [] : [rewritten]),
    ...(isTried ? [] : ['Not checked: whether it can store all values. It is full, or takes no writes.']),
    ...lossLines(server, losses),
    ...strayLines(strayKeys),
  ];
}
