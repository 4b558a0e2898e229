import { errors } from '../../../common/errors.ts';
import { jsonText } from '../../../common/json-text.ts';
import { plural } from '../../../common/plural.ts';
import { quoted } from '../../../common/quoted.ts';
import type { DeleteResult } from '../../../data/keys/index.ts';
import { mayChangeData } from '../../../run/consent.ts';
import { type DeletedKeys, deleteKeysStep } from '../../../run/operations/delete-keys.ts';
import { performStep } from '../../../run/single-step.ts';
import type { Call, Outcome, World } from '../../command.ts';
import { withVerdict } from '../../run/guarded.ts';
import type { deleteOptions } from './change-options.ts';
import { keptName, prepareFor } from './kept-file.ts';
import { matchedBy } from './matched.ts';

const nothing: DeleteResult = { deleted: 0, tooBig: 0, failed: 0, firstFailure: null };

export async function runDelete(
  { arguments: [pattern = '', text], options }: Call<typeof deleteOptions>,
  world: World,
): Promise<Outcome> {
  if (options.keep !== undefined && options['no-keep'])
    throw errors.conflictingOptions({
      options: '--keep and --no-keep',
      why: 'Use --keep to save the deleted keys, or --no-keep to lose them.',
    });
  const name = options['no-keep'] ? null : keptName(options.keep);
  const { target, database, keys, bytes, text: plan } = await matchedBy(pattern, text, world);
  const document = (done: DeleteResult, kept: string | null, run: string | null) =>
    jsonText({ schema: 1, pattern, target: target.fact.name, database, keys, bytes, ...done, kept, run });
  const question =
    name === null
      ? `Delete ${plural(keys, 'key')} for good? This can't be undone.`
      : `Delete ${plural(keys, 'key')}? They are saved to ${name} first.`;
  const refusal = errors.noConsent({ what: `keys of ${target.fact.name}` });
  const isIdle = keys === 0 || options['dry-run'];
  const asking = { yes: options.yes, target: text, waiver: name === null ? '--no-keep' : null, as: null };
  if (isIdle || !(await mayChangeData(`${plan}\n${question}`, target, asking, refusal, world)))
    return {
      status: 0,
      stdout: options.json ? document(nothing, null, null) : `${isIdle ? plan : ''}Nothing was deleted.\n`,
    };

  const copy = name === null ? null : { file: name, in: 'project' as const };
  if (name !== null) await prepareFor(name, world.folder);
  const operation = deleteKeysStep({ pattern, database, keys, bytes, copy });
  const { id, data, verdict } = await performStep({ runbook: 'delete-keys', operation, target, named: text }, world);
  const { isSaved, ...total } = data as unknown as DeletedKeys;
  const kept = isSaved ? name : null;
  const undo = `rediscue keys load ${quoted(kept ?? '')}`;
  const lines = [
    `Deleted ${plural(total.deleted, 'key')}.`,
    ...(kept === null
      ? []
      : [
          // A URL with a password is never printed whole, and could not be copied.
          /[@?]/.test(text ?? '')
            ? `To undo this, run \`${undo}\` with the same URL.`
            : `To undo this: ${undo}${text === undefined ? '' : ` ${quoted(text)}`}`,
        ]),
    ...(total.tooBig === 0
      ? []
      : [
          `Skipped ${plural(total.tooBig, 'key')} over 1 MiB: saving them would block the server. --no-keep ` +
            'deletes them without saving.',
        ]),
    ...(total.failed === 0
      ? []
      : [`The server refused ${plural(total.failed, 'command')}. First error: ${total.firstFailure}`]),
  ];
  const stdout = options.json ? document(total, kept, id) : `${lines.join('\n')}\n`;
  return withVerdict({ status: total.failed + total.tooBig === 0 ? 0 : 1, stdout }, verdict);
}
