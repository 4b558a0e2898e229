import { dayMs, isInFuture } from '../../../common/time/duration.ts';
import { type Contents, canReplace, isMarkedDrop } from '../format/contents.ts';

/** If no backup was verified for longer, something is wrong, so no old backup may be deleted. */
const minProofDays = 7;
/** The time to notice that a server was emptied, if new keys hide that. */
const lossDays = 30;
/** A longer time without backups may be a clock that shows the wrong month or year. */
const breakDays = 27;
/** So may a backup that is this much later than its schedule. A long weekend without backups isn't. */
const lateDays = 3;

/** How long backups stay. Days, weeks, months and years are those of UTC. */
export interface RetentionRules {
  /** Every backup that is younger stays. */
  days: number;
  /**
   * Of each target stay at least that many that were proven. Those that lack most of the data of an older one don't
   * count for it.
   */
  least: number;
  /** Beyond that one backup stays of each of that many days, weeks, months and years. */
  daily: number;
  weekly: number;
  monthly: number;
  yearly: number;
}

export interface Candidate {
  id: string;
  /** Backups of one target do not replace those of another. */
  target: string;
  createdAt: Date;
  /** It was restored into a scratch server and found equal. */
  isProven: boolean;
  /** Taken for an incident. */
  isIncident: boolean;
  contents: Contents;
}

type Reason =
  | 'incident'
  | 'young'
  | 'dated in the future'
  | 'among the newest'
  | 'newer ones lack its data'
  | 'next to a loss of keys'
  | 'before a long break'
  | 'daily'
  | 'weekly'
  | 'monthly'
  | 'yearly'
  | 'nothing newer is proven';

export interface Decision {
  backup: Candidate;
  /** Why it stays; null when it may go. */
  keptAs: Reason | null;
}

/** Decides which backups to keep and which to delete, the newest first. */
export function planRetention(backups: readonly Candidate[], rules: RetentionRules, now: Date): Decision[] {
  const newestFirst = backups.toSorted(
    (one, other) => other.createdAt.getTime() - one.createdAt.getTime() || (one.id < other.id ? 1 : -1),
  );
  const reasons = new Map<string, Reason>();
  for (const ofTarget of Map.groupBy(newestFirst, ({ target }) => target).values())
    for (const [id, reason] of reasonsOf(ofTarget, rules, now)) reasons.set(id, reason);
  return newestFirst.map((backup) => ({ backup, keptAs: reasons.get(backup.id) ?? null }));
}

function reasonsOf(newestFirst: readonly Candidate[], rules: RetentionRules, now: Date): Map<string, Reason> {
  const reasons = new Map<string, Reason>();
  const keep = (reason: Reason, backups: readonly Candidate[]) => {
    for (const { id } of backups) if (!reasons.has(id)) reasons.set(id, reason);
  };
  const isYounger = ({ createdAt }: Candidate, days: number) => now.getTime() - createdAt.getTime() < days * dayMs;
  // They may be far older than the others, and must not take their place.
  const future = newestFirst.filter(({ createdAt }) => isInFuture(createdAt, now.getTime()));
  const regular = newestFirst.filter((backup) => !backup.isIncident && !future.includes(backup));
  const provenFirst = [...regular.filter(({ isProven }) => isProven), ...regular.filter(({ isProven }) => !isProven)];
  keep(
    'incident',
    newestFirst.filter(({ isIncident }) => isIncident),
  );
  keep('dated in the future', future);
  keep(
    'young',
    regular.filter((backup) => isYounger(backup, rules.days)),
  );
  // The last proven one always stays, whatever the rules say; where too few are proven, others stay in their place.
  const least = Math.max(1, rules.least);
  keep('among the newest', provenFirst.slice(0, least));
  for (const period of ['daily', 'weekly', 'monthly', 'yearly'] as const)
    keep(period, oneOfEach(provenFirst, periods[period], rules[period]));
  // Of a target that is no more, or has another address now, the newest one was proven once, and nothing newer comes.
  const proven = regular.filter(({ isProven }) => isProven);
  const isRecent =
    regular[0]?.isProven === true || proven.some((backup) => isYounger(backup, Math.max(minProofDays, rules.days)));
  const newestProven = proven[0]?.createdAt ?? now;
  keep(
    'nothing newer is proven',
    regular.filter(({ createdAt }) => !isRecent || createdAt > newestProven),
  );
  keep('newer ones lack its data', [...irreplaceable(regular, 1), ...irreplaceable(provenFirst, least)]);
  keep(
    'next to a loss of keys',
    aroundDrops(regular, (backup) => isYounger(backup, lossDays)),
  );
  keep('before a long break', beforeLongBreak(regular, rules.days, now));
  keep('before a long break', beforeLateBackups(regular, rules.days, now));
  return reasons;
}

/** If the clock jumps ahead, all backups seem old at once. Those that were young before the jump stay. */
function beforeLongBreak(newestFirst: readonly Candidate[], days: number, now: Date): Candidate[] {
  const age = ({ createdAt }: Candidate) => (now.getTime() - createdAt.getTime()) / dayMs;
  const old = newestFirst.filter((backup) => age(backup) >= days);
  const [last, next] = [old[0], newestFirst.findLast((backup) => age(backup) < days)];
  if (last === undefined || age(last) - (next ? age(next) : days) < breakDays) return [];
  return old.filter((backup) => age(backup) - age(last) < days);
}

/** The same for a shorter jump, which only shows as a gap that is longer than those before it. */
function beforeLateBackups(newestFirst: readonly Candidate[], days: number, now: Date): Candidate[] {
  const age = ({ createdAt }: Candidate) => (now.getTime() - createdAt.getTime()) / dayMs;
  const ages = newestFirst.map(age);
  const gaps = ages.map((each, index) => each - (ages[index - 1] ?? 0));
  return newestFirst.flatMap((last, index) => {
    const gap = gaps[index] ?? 0;
    if (gap <= lateDays || (ages[index - 1] ?? 0) >= days) return [];
    // A retired target never gets the new backup that would end this.
    if (index === 0 && gap > breakDays) return [];
    const wereYoung = newestFirst.slice(index).filter((backup) => age(backup) - age(last) < days);
    const usualGaps = gaps.slice(index + 1, index + wereYoung.length);
    return usualGaps.length > 0 && usualGaps.every((usual) => gap > usual + lateDays) ? wereYoung : [];
  });
}

/** A needless backup costs only space, so a smaller drop counts here than where a restore has to ask. */
const leftAfterDrop = 4 / 5;

/**
 * A server that was emptied fills up again, but with other keys. The backup after the loss stays too, because it shows
 * the loss to the next prune.
 */
function aroundDrops(newestFirst: readonly Candidate[], isRecent: (backup: Candidate) => boolean): Candidate[] {
  return newestFirst.flatMap((after, index) => {
    const before = newestFirst[index + 1];
    return before && isRecent(after) && isMarkedDrop(before.contents, after.contents, leftAfterDrop)
      ? [after, before]
      : [];
  });
}

/**
 * The first `count`, and each other one that fewer than `count` of those before it can replace: an emptied server is
 * backed up every night, too, and must not push out the last backup that holds its data.
 */
function irreplaceable(backups: readonly Candidate[], count: number): Candidate[] {
  const kept: Candidate[] = [];
  for (const backup of backups) {
    const hasItsData = ({ contents }: Candidate) =>
      canReplace(contents, backup.contents) && !isMarkedDrop(backup.contents, contents);
    if (kept.filter(hasItsData).length < count) kept.push(backup);
  }
  return kept;
}

/** Of the latest `count` periods that have a backup the first one, and those that it can't replace. */
function oneOfEach(provenFirst: readonly Candidate[], periodOf: (at: Date) => string, count: number): Candidate[] {
  const byPeriod = [...Map.groupBy(provenFirst, ({ createdAt }) => periodOf(createdAt))];
  const latest = byPeriod.toSorted(([one], [other]) => (one < other ? 1 : -1)).slice(0, count);
  return latest.flatMap(([, backups]) => irreplaceable(backups, 1));
}

const dayOf = (at: Date): string => at.toISOString().slice(0, 10);
const periods = {
  daily: dayOf,
  // By the Monday that it began with.
  weekly: (at: Date) => dayOf(new Date(at.getTime() - ((at.getUTCDay() + 6) % 7) * dayMs)),
  monthly: (at: Date) => at.toISOString().slice(0, 7),
  yearly: (at: Date) => at.toISOString().slice(0, 4),
};
