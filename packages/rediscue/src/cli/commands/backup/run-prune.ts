import { join } from 'node:path';
import { errors } from '../../../common/errors/errors.ts';
import { bytes } from '../../../common/text/bytes.ts';
import { alignedRows } from '../../../common/text/columns.ts';
import { plural } from '../../../common/text/layout.ts';
import { printable } from '../../../common/text/printable.ts';
import { quoted } from '../../../common/text/quoted.ts';
import { jsonText } from '../../../common/values/json.ts';
import { shortIds, timeOf } from '../../../data/backup/catalogue/identity.ts';
import type { Decision, RetentionRules } from '../../../data/backup/retention/plan.ts';
import { isFullFolder } from '../../../data/backup/stores/no-room.ts';
import { isHeld, type PrunePlan, pruneBackups } from '../../../data/commands/backup-prune.ts';
import { asking } from '../../callbacks.ts';
import type { Call, Outcome, World } from '../../command.ts';
import { ageText } from './age-text.ts';
import type { pruneOptions } from './options.ts';

export async function runPrune({ options }: Call<typeof pruneOptions>, world: World): Promise<Outcome> {
  const { store, yes } = options;
  const request = { store, rules: rulesOf(options), dryRun: options['dry-run'], yes, ...asking(world, question) };
  const { document, plan } = await pruneBackups(request, world);
  const held = isHeld(document);
  const status = held || document.damaged.length > 0 ? 1 : 0;
  if (options.json) return { status, stdout: jsonText(document) };
  const { removed, isDone } = document;
  const isIdle = removed.length === 0;
  let end = 'Nothing was deleted.';
  if (isIdle && !held) end = 'No backup is old enough to delete.';
  else if (isDone && !isIdle) end = `Deleted ${plural(removed.length, 'backup')} (${bytes(plan.freedBytes)}).`;
  const room = isIdle && (await isFullFolder(plan.store)) ? roomAdvice(plan.decisions, plan.store) : '';
  return { status, stdout: `${planText(plan)}\n${end}\n${held ? heldAdvice(plan.decisions, store, room) : room}` };
}

function question(plan: PrunePlan): string {
  const count = plan.decisions.filter(({ keptAs }) => keptAs === null).length;
  return `${planText(plan)}\n\nDelete ${plural(count, 'backup')} now? This can't be undone.`;
}

/** Moving a backup loses nothing, whether or not the others can be restored. */
function roomAdvice(decisions: readonly Decision[], folder: string): string {
  const oldest = decisions.findLast(({ keptAs }) => keptAs === 'nothing newer is proven');
  if (oldest === undefined) return 'The disk is full. Free some space, or lower --days and --least.\n';
  return (
    "The disk is full, so `verify` can't record its result.\nFree some space, or move this old backup to another " +
    `disk:\n  ${quoted(join(folder, oldest.backup.id))}\n`
  );
}

/** `latest` would verify the backup of only one server, and maybe not of one whose backups are held. */
function heldAdvice(decisions: readonly Decision[], store: string | undefined, room: string): string {
  const short = shortIds(decisions.map(({ backup }) => backup.id));
  const regular = decisions
    .filter(({ backup, keptAs }) => !backup.isIncident && keptAs !== 'dated in the future')
    .toSorted((a, b) => b.backup.createdAt.getTime() - a.backup.createdAt.getTime());
  const commands = [...Map.groupBy(regular, ({ backup }) => backup.target).values()]
    .filter((own) => own.some(({ keptAs }) => keptAs === 'nothing newer is proven'))
    .flatMap((own) => own.slice(0, 1))
    .map(
      ({ backup: { id } }) =>
        `  rediscue backup verify ${short.get(id)}${store === undefined ? '' : ` --store ${quoted(store)}`}\n`,
    );
  return (
    'Old backups stay until a newer one is verified:\nthey may be the only ones that can be restored.\n' +
    `${room}Before you prune again, verify the newest:\n${commands.join('')}`
  );
}

/** Throws `cli/bad-value` for what is no whole number. */
function rulesOf(options: Call<typeof pruneOptions>['options']): RetentionRules {
  const count = (name: keyof RetentionRules): number => {
    const text = options[name];
    if (!/^\d{1,5}$/.test(text))
      throw errors.badValue({
        option: `--${name}`,
        value: printable(text),
        right: 'Use a whole number, such as 7.',
      });
    return Number(text);
  };
  return {
    days: count('days'),
    least: count('least'),
    daily: count('daily'),
    weekly: count('weekly'),
    monthly: count('monthly'),
    yearly: count('yearly'),
  };
}

const reasons: Readonly<Record<NonNullable<Decision['keptAs']>, string>> = {
  incident: 'kept for an incident',
  young: 'recent',
  'dated in the future': 'dated in the future',
  'among the newest': 'one of the newest',
  'newer ones lack its data': 'newer backups lack its data',
  'next to a loss of keys': 'just before or after a loss of keys',
  'before a long break': 'before a long break (is the clock right?)',
  daily: 'daily backup',
  weekly: 'weekly backup',
  monthly: 'monthly backup',
  yearly: 'yearly backup',
  'nothing newer is proven': 'no newer backup is verified',
};

function planText({ store: address, decisions, damaged, freedBytes: freed, now }: PrunePlan): string {
  const short = shortIds([...decisions.map(({ backup }) => backup.id), ...damaged.map(({ id }) => id)]);
  const row = (verb: string, id: string, why: string) => {
    const old = ageText(timeOf(id)?.getTime() ?? 0, now.getTime());
    return [verb, short.get(id) ?? id, old, why];
  };
  const rows = decisions.map(({ backup: { id, isProven, contents }, keptAs }) => {
    const proof = isProven ? 'verified' : 'not verified';
    if (keptAs === null) return row('delete', id, proof);
    const held = keptAs === 'newer ones lack its data' ? ` (${plural(contents.keys, 'key')})` : '';
    return row('keep', id, `${proof}, ${reasons[keptAs]}${held}`);
  });
  // A person may still be able to save some of their data.
  rows.push(...damaged.map(({ id, why, denied }) => row('keep', id, denied ? why : `damaged: ${why}`)));
  const lines = alignedRows(rows);
  return [
    `${address}: ${plural(decisions.length, 'backup')}${freed > 0 ? `, ${bytes(freed)} can be freed` : ''}`,
    ...lines,
  ].join('\n');
}
