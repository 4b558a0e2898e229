import { durationOf } from '../../../common/command/duration-option.ts';
import { errors } from '../../../common/errors/errors.ts';
import { clean, plural } from '../../../common/text/layout.ts';
import { quoted } from '../../../common/text/quoted.ts';
import { dayMs } from '../../../common/time/duration.ts';
import { jsonText } from '../../../common/values/json.ts';
import { lostRulesText } from '../../../data/compaction-rules.ts';
import { writeNotes } from '../../../data/keys/change/delete-notes.ts';
import { keptName } from '../../../data/keys/change/kept-file.ts';
import { grouped, type KeysReport, reportWithoutTokens, toPlanText } from '../../../data/keys/index.ts';
import { type DeleteDocument, deleteMatching } from '../../../run/commands/keys/delete.ts';
import { expireMatching } from '../../../run/commands/keys/expire.ts';
import { type LoadPlan, loadFile } from '../../../run/commands/keys/load.ts';
import { asking } from '../../callbacks.ts';
import type { Call, Outcome, World } from '../../command.ts';
import { withVerdict } from '../../run/guarded.ts';
import type { deleteOptions, expireOptions, loadOptions } from './change-options.ts';
import { percent } from './percent.ts';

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
  const question = (matched: KeysReport) =>
    `${matchedText(matched, world)}\n${
      name === null
        ? `Delete ${plural(matched.keys, 'key')} for good? This can't be undone.`
        : `Delete ${plural(matched.keys, 'key')}? They are saved to ${name} first.`
    }`;
  const { yes, 'dry-run': dryRun } = options;
  const request = { pattern, target: text, keep: name, dryRun, yes, ...asking(world, question) };
  const { document, matched, verdict } = await deleteMatching(request, world);
  if (verdict === null) {
    const plan = matched.keys === 0 || dryRun ? matchedText(matched, world) : '';
    return { status: 0, stdout: options.json ? jsonText(document) : `${plan}Nothing was deleted.\n` };
  }
  const lines = [
    `Deleted ${plural(document.deleted, 'key')} on ${clean(document.target)}.`,
    ...(document.kept === null ? [] : [`Saved in ${document.kept}`]),
    ...undoLines(document, text),
    ...(document.withoutRules ? [`${lostRulesText(document.withoutRules)}.`] : []),
    ...writeNotes(document, '--no-keep').map((note) => `${note}.`),
    ...(document.tooBig === 0
      ? []
      : [
          `Skipped ${plural(document.tooBig, 'key')} over 1 MiB: saving them would block the server. --no-keep ` +
            'deletes them without saving.',
        ]),
    ...(document.failed === 0
      ? []
      : [`The server refused ${plural(document.failed, 'command')}. First error: ${document.firstFailure}`]),
  ];
  const stdout = options.json ? jsonText(document) : `${lines.join('\n')}\n`;
  return withVerdict(
    { status: document.failed + document.tooBig === 0 && !document.changing ? 0 : 1, stdout },
    verdict,
  );
}

function undoLines({ kept, run }: DeleteDocument, target: string | undefined): string[] {
  if (kept === null) return [];
  // A URL with a password is never printed whole, and could not be copied.
  const isSecret = /[@?]/.test(target ?? '');
  // `keys load` brings back keys that the app deleted. `undo` doesn't.
  if (run !== null) return [`To undo this${isSecret ? ', with the same URL as --target' : ''}: rediscue undo ${run}`];
  const load = `rediscue keys load ${quoted(kept)}`;
  return [
    isSecret
      ? `To undo this, run \`${load}\` with the same URL.`
      : `To undo this: ${load}${target === undefined ? '' : ` ${quoted(target)}`}`,
  ];
}

/** A century. */
const maxTtlMs = 36_525 * dayMs;

export async function runExpire(
  { arguments: [pattern = '', text], options }: Call<typeof expireOptions>,
  world: World,
): Promise<Outcome> {
  if (options.in === undefined) throw errors.missingValue({ option: '--in', value: '1d' });
  const withinMs = durationOf('--in', options.in, 1, maxTtlMs);
  const jitter = percent('--jitter', options.jitter, 0);
  const { in: within, yes, 'dry-run': dryRun } = options;
  const question = (matched: KeysReport) =>
    `${matchedText(matched, world)}\nLet ${plural(matched.keys, 'key')} expire within ${within}?`;
  const request = { pattern, target: text, within, withinMs, jitter, dryRun, yes, ...asking(world, question) };
  const { document, matched, verdict } = await expireMatching(request, world);
  if (verdict === null) {
    const effect = matched.keys === 0 ? '' : `\nWithout --dry-run, all of them expire within ${within}. `;
    const plan = matched.keys === 0 || dryRun ? `${matchedText(matched, world)}${effect}` : '';
    return { status: 0, stdout: options.json ? jsonText(document) : `${plan}Nothing was changed.\n` };
  }
  const id = document.run;
  const lines = [
    `${plural(document.shortened, 'key')} now ${document.shortened === 1 ? 'expires' : 'expire'} within ${within} ` +
      `on ${clean(document.target)}.`,
    ...(document.left === 0 ? [] : [`${plural(document.left, 'key')} already had a shorter TTL.`]),
    ...(document.failed === 0
      ? []
      : [`The server refused ${plural(document.failed, 'command')}. First error: ${document.firstFailure}`]),
    ...(id === null || document.shortened === 0 ? [] : [`To undo this: rediscue undo ${id}`]),
  ];
  const stdout = options.json ? jsonText(document) : `${lines.join('\n')}\n`;
  return withVerdict({ status: document.failed === 0 ? 0 : 1, stdout }, verdict);
}

const matchedText = (matched: KeysReport, { stdout }: World): string =>
  toPlanText(reportWithoutTokens(matched), stdout);

export async function runLoad(
  { arguments: [file = '', target], options }: Call<typeof loadOptions>,
  world: World,
): Promise<Outcome> {
  const result = await loadFile(
    {
      file,
      target,
      acceptsDataLoss: options['accept-data-loss'],
      mayBreakClients: options['break-clients'],
      overwrite: options.overwrite,
      dryRun: options['dry-run'],
      yes: options.yes,
      ...asking(world, (plan: LoadPlan) => `${loadText(plan)}\n\nRun them on ${plan.target}?`),
    },
    world,
  );
  if ('plan' in result)
    return {
      status: 0,
      stdout: options.json ? jsonText(result.document) : `${loadText(result.plan)}\nNothing was changed.\n`,
    };
  const { commands, failed, left, failures } = result.document;
  const lines = [
    `Ran ${plural(commands - failed - left, 'command')}, with ${plural(failed, 'error')}.`,
    ...failures.map(({ number, command, why }) => `  ${number}${command && ` ${clean(command)}`}: ${clean(why)}`),
    ...(left === 0
      ? []
      : [`${plural(left, 'key')} already existed and didn't change. To replace them, add --overwrite.`]),
  ];
  const stdout = options.json ? jsonText(result.document) : `${lines.join('\n')}\n`;
  return withVerdict({ status: failed === 0 ? 0 : 1, stdout }, result.verdict, options.json);
}

function loadText({ file, commands, names, unfit }: LoadPlan): string {
  const list = names.slice(0, 12).map(([command, count]) => `${grouped(count)} ${clean(command)}`);
  const kinds = `${list.length === 0 ? '' : `: ${list.join(', ')}`}${names.length > 12 ? ', …' : ''}`;
  const refused = unfit === 0 ? '' : `; ${grouped(unfit)} can't be loaded`;
  return `${file} has ${plural(commands, 'command')}${kinds}${refused}.`;
}
