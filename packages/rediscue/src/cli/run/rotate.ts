import { join } from 'node:path';
import { dayMs } from '../../common/duration.ts';
import { durationOf } from '../../common/duration-option.ts';
import { errors, isRediscueError } from '../../common/errors.ts';
import { printable } from '../../common/printable.ts';
import { quoted } from '../../common/quoted.ts';
import { targetOf } from '../../run/commands/target-of-run.ts';
import { runErrors } from '../../run/errors.ts';
import { removeOldPasswords } from '../../run/library/remove-old-passwords.ts';
import { rotatePasswords } from '../../run/library/rotate-passwords.ts';
import { holderOf } from '../../run/lock.ts';
import { type RunRecord, readRuns, runsOf } from '../../run/records.ts';
import { setPatience } from '../../run/rotation/patience.ts';
import { confirmSaved } from '../../run/rotation/saved-by-hand.ts';
import type { Call, Outcome, World } from '../command.ts';
import type { rotateOptions } from '../commands/acl/rotate-options.ts';
import { runResume } from './continue.ts';
import { planOnly } from './plan-text.ts';
import { rotationWords } from './rotation-text.ts';
import { runRun } from './run.ts';

type RotateCall = Call<typeof rotateOptions>;

const mostMs = 7 * dayMs;

/** Begins a rotation of passwords, or continues the one of the same users that is not finished. */
export async function runRotate({ arguments: users, options }: RotateCall, world: World): Promise<Outcome> {
  const { target, budget, wait, reconnect, yes, json, 'dry-run': isDry, 'password-file': file } = options;
  const waitMs = durationOf('--wait', wait, 0, mostMs);
  const spaced = users.find((user) => user === '' || /\s/.test(user));
  if (spaced !== undefined)
    throw errors.badValue({
      option: 'USER',
      value: printable(spaced),
      right: 'Names of users have no spaces. Name several one after the other: rediscue acl rotate app metrics',
    });
  const patience = { waitMs, closesOlder: reconnect };
  const words = rotationWords(['rediscue acl rotate', ...users.map(quoted)].join(' '), patience);
  const earlier = await unfinished(users, target, world);
  if (earlier === null && options.saved)
    throw runErrors.nothingToDo({ id: 'no rotation', why: 'waits for a password to be saved. Leave out --saved' });
  if (earlier === null) {
    const values = { users: users.join(' '), file, wait, reconnect: reconnect ? 'yes' : '' };
    const set = Object.entries(values).flatMap(([name, value]) => (value ? [`${name}=${value}`] : []));
    const others = { 'save-plan': false, plan: undefined, automatic: false, 'confirm-within': undefined };
    return runRun(
      { arguments: [rotatePasswords.name], options: { ...others, target, budget, set, yes, json, 'dry-run': isDry } },
      world,
      words,
    );
  }
  // It has made a password already, and some clients may have it.
  if (file !== undefined) throw runErrors.unfinished({ id: earlier.id });
  if (isDry) return planOnly({ runbook: rotatePasswords, plan: whatIsLeft(earlier) }, null, { json }, world.stderr);
  setPatience(join(runsOf(world.folder), earlier.id), patience);
  if (options.saved) confirmSaved(join(runsOf(world.folder), earlier.id));
  if (yes && !json) world.print(`Continuing ${earlier.id}, which was not finished.\n`);
  return runResume({ arguments: [earlier.id], options: { target, budget, yes, json } }, world, words);
}

/** The last rotation, if it stopped before its end and is about the same users and servers. */
async function unfinished(users: readonly string[], named: string | undefined, world: World) {
  const runs = runsOf(world.folder);
  if (holderOf(runs) !== null) return null;
  const about = [rotatePasswords.name, removeOldPasswords.name];
  const last = readRuns(runs).find(({ runbook }) => about.includes(runbook));
  if (last?.runbook !== rotatePasswords.name || last.isUndoing) return null;
  if (last.outcome !== null && last.outcome !== 'stopped') return null;
  const target = await targetOf(last, named, world).catch((error: unknown) => {
    if (isRediscueError(error)) return null;
    throw error;
  });
  const meant = users.length === 0 ? [target?.credentials.username ?? 'default'] : users;
  return target !== null && isSame(meant, usersOf(last)) ? last : null;
}

const isSame = (some: readonly string[], others: readonly string[]): boolean =>
  [...new Set(some)].toSorted().join(' ') === [...others].toSorted().join(' ');

/** Its first step names them. */
const usersOf = ({ operations }: RunRecord): readonly string[] =>
  (operations[0]?.input as { users?: string[] } | undefined)?.users ?? [];

const whatIsLeft = ({ title, operations, steps }: RunRecord) => ({
  title,
  operations: operations.filter((_, index) => !['done', 'unneeded'].includes(steps[index]?.state ?? '')),
});
