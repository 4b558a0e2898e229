import { join } from 'node:path';
import { durationOf } from '../../common/command/duration-option.ts';
import { errors, isRediscueError } from '../../common/errors/errors.ts';
import { printable } from '../../common/text/printable.ts';
import { weekMs } from '../../common/time/duration.ts';
import { isSame as isSameRedis } from '../../redis/target/same.ts';
import { oneTarget } from '../../stack/one-target.ts';
import { runErrors } from '../contract/errors.ts';
import { holderOf } from '../journal/lock.ts';
import { commandsFor } from '../journal/own-commands.ts';
import { type RunRecord, readRuns, runsOf } from '../journal/records.ts';
import { addressKey } from '../passwords/files/owners.ts';
import { type Patience, setPatience } from '../passwords/rotation/patience.ts';
import { confirmSaved } from '../passwords/rotation/saved-by-hand.ts';
import { removeOldPasswords } from '../runbooks/remove-old-passwords.ts';
import { rotatePasswords } from '../runbooks/rotate-passwords.ts';
import { resumeRun } from './continue.ts';
import type { ChangeRequest, RunContext, RunResult } from './contract.ts';
import { planOnly } from './plan-document.ts';
import { runRunbook } from './run.ts';
import { targetOf } from './target-of-run.ts';

export interface RotateRequest extends ChangeRequest {
  /** Default: the app's user. */
  users: readonly string[];
  /** How long to wait for clients with the old password, such as `10m`. */
  wait: string;
  /** Closes connections that have logged in with the old password. */
  reconnect: boolean;
  /** A file with the new password. Default: a random one. */
  passwordFile?: string | undefined;
  /** A person has saved the new password where the rotation couldn't. */
  isSaved?: boolean;
  dryRun?: boolean;
  /** An unfinished rotation goes on. */
  onContinue?(id: string): void;
}

/** Throws `cli/bad-value`. */
export const patienceOf = ({ wait, reconnect }: Pick<RotateRequest, 'wait' | 'reconnect'>): Patience => ({
  waitMs: durationOf('--wait', wait, 0, weekMs),
  closesOlder: reconnect,
});

/** Begins a rotation of passwords, or continues the one of the same users that is not finished. */
export async function rotate(request: RotateRequest, context: RunContext): Promise<RunResult> {
  const { users, target, wait, reconnect, passwordFile: file, isSaved } = request;
  const patience = patienceOf(request);
  const spaced = users.find((user) => user === '' || /\s/.test(user));
  if (spaced !== undefined)
    throw errors.badValue({
      option: 'USER',
      value: printable(spaced),
      right: 'Names of users have no spaces. Name several one after the other: rediscue acl rotate app metrics',
    });
  const earlier = await unfinished(users, target, context);
  if (earlier === null && isSaved)
    throw runErrors.nothingToDo({ id: 'no rotation', why: 'waits for a password to be saved. Leave out --saved' });
  if (earlier === null) {
    const all = { users: users.join(' '), file: file ?? '', wait, reconnect: reconnect ? 'yes' : '' };
    const values = Object.fromEntries(Object.entries(all).filter(([, value]) => value !== ''));
    return runRunbook({ ...request, runbook: rotatePasswords.name, values }, context);
  }
  // It has made a password already, and some clients may have it.
  if (file !== undefined) throw runErrors.unfinished({ id: earlier.id, ...commandsFor(earlier) });
  if (request.dryRun) return planOnly({ runbook: rotatePasswords, plan: whatIsLeft(earlier) });
  const folder = join(runsOf(context.folder), earlier.id);
  setPatience(folder, patience);
  if (isSaved) confirmSaved(folder);
  request.onContinue?.(earlier.id);
  return resumeRun({ ...request, run: earlier.id }, context);
}

/** The last rotation of the same users and servers, if it stopped before its end. */
async function unfinished(users: readonly string[], named: string | undefined, context: RunContext) {
  const runs = runsOf(context.folder);
  if (holderOf(runs) !== null) return null;
  const about = [rotatePasswords.name, removeOldPasswords.name];
  const all = readRuns(runs).filter(({ runbook }) => about.includes(runbook));
  for (const [index, each] of all.entries()) {
    if (each.runbook !== rotatePasswords.name || each.isUndoing || (each.outcome ?? 'stopped') !== 'stopped') continue;
    const logins = loginsOf(each);
    if (all.slice(0, index).some((later) => loginsOf(later).some((login) => logins.includes(login)))) continue;
    const target = await targetOf(each, named, context).catch(ifUnknown);
    if (target === null) continue;
    if (named === undefined && each.named !== null) {
      // Without a name, the project's own Redis is meant, if it has one.
      const own = await oneTarget(undefined, context).catch(ifUnknown);
      if (own === null ? index > 0 : !isSameRedis(own, target)) continue;
    }
    if (isSame(users.length === 0 ? [target.credentials.username ?? 'default'] : users, usersOf(each))) return each;
  }
  return null;
}

function ifUnknown(error: unknown): null {
  if (isRediscueError(error)) return null;
  throw error;
}

/** Each user on each server whose password a run changes. */
const loginsOf = ({ operations }: RunRecord): string[] =>
  operations.flatMap(({ input }) => {
    const { servers = [], users = [] } = input as { servers?: string[]; users?: string[] };
    return users.flatMap((user) => servers.map((server) => `${user} ${addressKey(server)}`));
  });

const isSame = (some: readonly string[], others: readonly string[]): boolean =>
  [...new Set(some)].toSorted().join(' ') === [...others].toSorted().join(' ');

/** Its first step names them. */
const usersOf = ({ operations }: RunRecord): readonly string[] =>
  (operations[0]?.input as { users?: string[] } | undefined)?.users ?? [];

const whatIsLeft = ({ title, operations, steps }: RunRecord) => ({
  title,
  operations: operations.filter((_, index) => !['done', 'unneeded'].includes(steps[index]?.state ?? '')),
});
