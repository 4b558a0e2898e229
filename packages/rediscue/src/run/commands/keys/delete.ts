import type { Context } from '../../../common/command/context.ts';
import { errors } from '../../../common/errors/errors.ts';
import { grantFor } from '../../../data/group/missing-right.ts';
import { prepareFor } from '../../../data/keys/change/kept-file.ts';
import type { DeleteResult } from '../../../data/keys/index.ts';
import { performStep } from '../../engine/single-step.ts';
import { mayChangeData } from '../../guard/consent.ts';
import { allOf, noteOf } from '../../harms/verdict.ts';
import { type DeletedKeys, deleteKeysStep } from '../../operations/delete-keys.ts';
import { type ChangedKeys, type KeysChange, matchedBy } from './matched.ts';

interface DeleteRequest extends KeysChange {
  /** The file that the keys are saved to first; null: they are lost. */
  keep: string | null;
}

export interface DeleteDocument extends DeleteResult {
  schema: 1;
  pattern: string;
  target: string;
  database: number;
  keys: number;
  bytes: number;
  kept: string | null;
  run: string | null;
}

const nothing: DeleteResult = { deleted: 0, tooBig: 0, failed: 0, firstFailure: null };

/** `rediscue keys delete` */
export async function deleteMatching(request: DeleteRequest, context: Context): Promise<ChangedKeys<DeleteDocument>> {
  const { pattern, target: named, keep, progress } = request;
  const { target, database, matched } = await matchedBy(request, context);
  const { keys, bytes } = matched;
  const about = { schema: 1, pattern, target: target.fact.name, database, keys, bytes } as const;
  const refusal = errors.noConsent({ what: `keys of ${target.fact.name}` });
  const change = { target, named, waiver: keep === null ? '--no-keep' : null, as: null };
  if (keys === 0 || request.dryRun || !(await mayChangeData(matched, change, refusal, request, context)))
    return { document: { ...about, ...nothing, kept: null, run: null }, matched, verdict: null };

  const copy = keep === null ? null : { file: keep, in: 'project' as const };
  if (keep !== null) await prepareFor(keep, context.folder);
  const operation = deleteKeysStep({ pattern, database, keys, bytes, copy });
  const { id, data, verdict } = await performStep(
    { runbook: 'delete-keys', operation, target, named, progress },
    context,
  );
  const { isSaved, ...deleted } = data as unknown as DeletedKeys;
  const document = { ...about, ...deleted, kept: isSaved ? keep : null, run: id };
  return { document, matched, verdict: allOf(verdict, noteOf(grantFor(deleted.firstFailure ?? '', target))) };
}
