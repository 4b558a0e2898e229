import type { TimelineEvent } from '../store/tables/events.ts';
import { deletedKeys, type LostKeys, missingKeys } from './lost-keys.ts';
import { callsBetween, keysIn, type Reading } from './reading.ts';

/** The events of one server between two readings. */
interface ServerEvents {
  hasRestarted: boolean;
  lostKeys: LostKeys | null;
  /** A setting or a user was changed. A diagnosis finds out which. */
  isReconfigured: boolean;
  lines: Pick<TimelineEvent, 'kind' | 'details'>[];
}

/** The uptime has whole seconds. */
const uptimeSlackMs = 2_000;

/** `wasPrimary`: applications wrote to it. A replica that loses its keys gets them back from its primary. */
export function eventsBetween(
  before: Reading,
  now: Reading,
  wasPrimary: boolean,
  version: string | null,
): ServerEvents {
  const isSameRun = before.runId === now.runId && (now.runId !== null || !isYounger(before, now));
  // Behind a proxy or a managed service's name, another server may answer that has run for long.
  const hasRestarted = !isSameRun && (now.startedAt === null || isYounger(before, now));
  const isPrimary = wasPrimary && now.role !== 'replica';
  const deleted = isPrimary && isSameRun ? deletedKeys(before, now) : null;
  const lostKeys = isPrimary && hasRestarted ? missingKeys(before, now, 'restart') : deleted;
  const changes = [...(now.settings ?? [])].flatMap(([name, to]) => {
    const from = before.settings?.get(name);
    return from === undefined || from === to ? [] : [{ name, from, to }];
  });
  const left =
    isSameRun && now.role === 'primary' ? before.replicas.filter((each) => !now.replicas.includes(each)) : [];
  const keys = isPrimary ? { keysBefore: keysIn(before), keysAfter: keysIn(now) } : {};
  return {
    hasRestarted,
    lostKeys,
    isReconfigured: isSameRun && callsBetween(before, now, 'config|set', 'acl|setuser', 'acl|deluser') > 0,
    lines: [
      ...(hasRestarted ? [{ kind: 'restart' as const, details: { version, ...keys } }] : []),
      ...(lostKeys === null || hasRestarted ? [] : [{ kind: 'keys-lost' as const, details: { ...lostKeys } }]),
      ...(changes.length === 0 ? [] : [{ kind: 'settings-changed' as const, details: { changes } }]),
      ...left.map((replica) => ({ kind: 'replica-left' as const, details: { replica, left: now.replicas.length } })),
    ],
  };
}

const isYounger = (before: Reading, now: Reading): boolean =>
  now.startedAt !== null &&
  now.startedAt >= before.at - uptimeSlackMs &&
  (now.runId !== null || growsFromZero(before, now));

/** Without a run ID, an uptime that is always 0 must not count as a restart. */
const growsFromZero = (before: Reading, now: Reading): boolean =>
  before.startedAt !== null && before.startedAt < before.at - 2 * uptimeSlackMs && now.at >= before.at;
