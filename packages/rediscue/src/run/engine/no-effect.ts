import { existsSync } from 'node:fs';
import { isRediscueError } from '../../common/errors/errors.ts';
import { backupErrors } from '../../data/backup/errors.ts';
import { gapErrors } from '../../data/backup/gap/errors.ts';
import { sourceErrors } from '../../data/backup/sources/errors.ts';
import { partialFileIn } from '../journal/records.ts';
import type { Operation } from '../plan/operation.ts';

const { notTaken, newerData, notCleared, noSuchDatabase, noDiskSpace, slotsHidden } = backupErrors.table;
/** A restore checks for these before it writes. What fails later is `backup/not-restored`. */
const refusals: readonly string[] = [
  ...[notTaken, newerData, notCleared, noSuchDatabase, noDiskSpace, slotsHidden],
  ...[gapErrors.table.unsaved, sourceErrors.table.needsInfo, sourceErrors.table.indexesAtRisk],
].map(({ code }) => code);

/** Whether the first attempt at a step has failed before it changed anything. Then there is nothing to undo. */
export const hadNoEffect = ({ kind }: Operation, error: unknown, folder: string): boolean =>
  ['restore-server', 'restore-keys'].includes(kind) &&
  isRediscueError(error) &&
  refusals.includes(error.code) &&
  !existsSync(partialFileIn(folder));
