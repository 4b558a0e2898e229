import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { dayMs } from '../../../common/time/duration.ts';
import { defaultRetention } from '../../../config/default-retention.ts';
import { type Contents, canReplace } from '../format/contents.ts';
import { type Candidate, planRetention, type RetentionRules } from './plan.ts';

const now = new Date('2026-06-15T12:00:00Z');
const few = { days: 7, least: 3, daily: 0, weekly: 0, monthly: 0, yearly: 0 };
const holding = (keys: number, bytes = 100 + 20 * keys, parts: number[] = []): Contents => ({
  keys,
  bytes,
  parts: new Map(parts.map((each, index) => [`${index}`, each])),
});
const backup = (ageDays: number, more: Partial<Candidate> = {}): Candidate => ({
  id: `age-${ageDays}`,
  target: 'shop',
  createdAt: new Date(now.getTime() - ageDays * dayMs),
  isProven: true,
  isIncident: false,
  contents: holding(500),
  ...more,
});
const kept = (backups: readonly Candidate[], rules: Partial<RetentionRules> = {}) =>
  planRetention(backups, { ...few, ...rules }, now).flatMap(({ backup: { id }, keptAs }) =>
    keptAs === null ? [] : [`${id} ${keptAs}`],
  );

const anyBackups = fc
  .array(
    fc.record({
      ageHours: fc.nat(24 * 800),
      target: fc.constantFrom('shop', 'queue'),
      isProven: fc.boolean(),
      isIncident: fc.boolean(),
      contents: fc.oneof(
        fc.constant(holding(500)),
        fc
          .record({ keys: fc.constantFrom(0, 0, 1, 9, 90, 900), bytes: fc.constantFrom(90, 900, 9000) })
          .map(({ keys, bytes }) => holding(keys, bytes)),
      ),
    }),
    { maxLength: 60 },
  )
  .map((all) =>
    all.map(
      ({ ageHours, ...rest }, index): Candidate => ({
        ...rest,
        id: `b${index}`,
        createdAt: new Date(now.getTime() - ageHours * 3_600_000),
      }),
    ),
  );
const anyRules = fc.record({
  days: fc.nat(40),
  least: fc.nat(6),
  daily: fc.nat(10),
  weekly: fc.nat(6),
  monthly: fc.nat(14),
  yearly: fc.nat(3),
});

describe('retention', () => {
  it('keeps what is young, and the newest proven ones however old they are', () => {
    expect(kept([1, 6, 8, 9, 10].map((age) => backup(age)))).toEqual([
      'age-1 young',
      'age-6 young',
      'age-8 among the newest',
    ]);
  });

  it('keeps the last backup of a database that was emptied beside a larger one', () => {
    const rules = { days: 0, least: 1 };
    const withKeys = (age: number, keys: number) =>
      backup(age, {
        contents: {
          ...holding(3000 + keys),
          permanent: new Map([
            [0, keys],
            [1, 3000],
          ]),
        },
      });
    expect(kept([withKeys(1, 0), withKeys(2, 300), withKeys(3, 280)], rules)).toEqual([
      'age-1 among the newest',
      'age-2 newer ones lack its data',
    ]);
    expect(kept([withKeys(1, 0), withKeys(2, 3)], rules)).toHaveLength(1);
  });

  /** Backs up and prunes each night. Returns the nights whose backups are left. */
  function afterNights(nights: number, keysIn: (night: number) => number): string[] {
    let backups: Candidate[] = [];
    for (let night = 0; night < nights; night++) {
      const contents = { ...holding(keysIn(night)), permanent: new Map([[0, keysIn(night)]]) };
      const made = backup(nights - night, { id: `${night}`, contents });
      backups = planRetention([made, ...backups], few, made.createdAt).flatMap((each) =>
        each.keptAs ? each.backup : [],
      );
    }
    return backups.map(({ id }) => id);
  }

  it('keeps the last full backup for a month, although the emptied server fills up again', () => {
    const keysIn = (night: number) => (night <= 3 ? 5000 : (night - 3) * 600);
    expect(afterNights(33, keysIn).slice(7)).toEqual(['4', '3']);
    expect(afterNights(36, keysIn)).toHaveLength(7);
  });

  it('keeps no more than a month of backups of a queue that is emptied again and again', () => {
    expect(afterNights(60, (night) => (night % 2) * (5000 - night)).length).toBeLessThanOrEqual(31);
  });

  it('keeps everything while nothing recent is proven', () => {
    const all = [backup(5, { isProven: false }), backup(9), backup(10), backup(11), backup(12)];
    expect(kept(all)).toHaveLength(5);
    expect(kept([backup(0), ...all])).toHaveLength(4);
    expect(kept([backup(2, { isProven: false }), backup(3), backup(4)], { days: 1, least: 1 })).toEqual([
      'age-2 nothing newer is proven',
      'age-3 among the newest',
    ]);
  });

  it.each<[string, Contents, Contents]>([
    ['is empty', holding(0), holding(500)],
    ['holds one new key', holding(1), holding(500)],
    ['lost its few large keys', holding(3, 300), holding(3, 5_000_000)],
    ['lost one part of its cluster', holding(200, 4000, [100, 100, 0]), holding(300, 6000, [100, 100, 100])],
  ])('keeps the last full backups while the server %s', (_, now, before) => {
    const nights = [0, 1, 2, 3].map((age) => backup(age, { contents: now }));
    const full = [4, 5, 6].map((age) => backup(age, { contents: before }));
    const stay = kept([...nights, ...full], { days: 0, least: 2 });
    expect(stay).toEqual([
      'age-0 among the newest',
      'age-1 among the newest',
      'age-3 next to a loss of keys',
      'age-4 newer ones lack its data',
      'age-5 newer ones lack its data',
    ]);
    // They go once the server is as full as before.
    const again = [0, 1].map((age) => backup(age, { contents: before }));
    expect(kept([...again, ...full], { days: 0, least: 2 })).toEqual([
      'age-0 among the newest',
      'age-1 among the newest',
    ]);
  });

  it('keeps the last full backup even if it is not proven, and an older one is', () => {
    const empty = [0, 1, 2].map((age) => backup(age, { contents: holding(0) }));
    const all = [...empty, backup(3, { isProven: false }), backup(4), backup(5)];
    expect(kept(all, { days: 0, least: 1 })).toEqual([
      'age-0 among the newest',
      'age-2 next to a loss of keys',
      'age-3 newer ones lack its data',
      'age-4 newer ones lack its data',
    ]);
  });

  it.each([
    ['was always empty', holding(0), holding(0)],
    ['holds somewhat less', holding(200), holding(500)],
    ['has an empty part, as before', holding(200, 4000, [100, 100, 0]), holding(200, 4000, [100, 100, 0])],
  ])('treats all backups alike where the server %s', (_, now, before) => {
    const all = [backup(0, { contents: now }), backup(1, { contents: now }), backup(2, { contents: before })];
    expect(kept(all, { days: 0, least: 2 })).toEqual(['age-0 among the newest', 'age-1 among the newest']);
  });

  it('keeps the full backup of a day on which the server was emptied', () => {
    const day = (hour: number, contents: Contents) => ({
      ...backup(0, { contents }),
      id: `${hour}`,
      createdAt: new Date(Date.UTC(2026, 5, 10, hour)),
    });
    const all = [
      backup(0),
      backup(1),
      day(20, holding(0)),
      day(14, holding(0)),
      day(8, holding(500)),
      day(2, holding(500)),
    ];
    expect(kept(all, { days: 0, least: 1, daily: 3 })).toEqual([
      'age-0 among the newest',
      'age-1 daily',
      '20 daily',
      '14 next to a loss of keys',
      '8 daily',
    ]);
  });

  it('leaves the last day, week and month of each behind when it runs every day', () => {
    const rules = { days: 2, least: 1, daily: 3, weekly: 2, monthly: 4, yearly: 2 };
    let backups: Candidate[] = [];
    for (let age = 500; age >= 0; age -= 1) {
      const today = new Date(now.getTime() - age * dayMs);
      backups.push({ ...backup(age), id: today.toISOString().slice(0, 10) });
      backups = planRetention(backups, rules, today).flatMap(({ backup: each, keptAs }) =>
        keptAs === null ? [] : [each],
      );
    }
    expect(backups.map(({ id }) => id)).toEqual([
      '2026-06-15',
      '2026-06-14',
      '2026-06-13',
      '2026-05-31',
      '2026-04-30',
      '2026-03-31',
      '2025-12-31',
    ]);
  });

  it('never takes the last proven ones, an incident, or what another target has', async () => {
    await fc.assert(
      fc.property(anyBackups, anyRules, (backups, rules) => {
        const plan = planRetention(backups, rules, now);
        expect(plan.map(({ backup: { id } }) => id).toSorted()).toEqual(backups.map(({ id }) => id).toSorted());
        const stays = plan.flatMap(({ backup: each, keptAs }) => (keptAs === null ? [] : [each]));
        const goes = plan.flatMap(({ backup: each, keptAs }) => (keptAs === null ? [each] : []));
        for (const gone of goes) {
          expect(gone.isIncident).toBe(false);
          expect(now.getTime() - gone.createdAt.getTime()).toBeGreaterThanOrEqual(rules.days * dayMs);
          const left = stays.filter(({ target, isIncident }) => target === gone.target && !isIncident);
          expect(left.length).toBeGreaterThanOrEqual(Math.max(1, rules.least));
          // A proven one goes only where enough proven ones stay, all of them newer or as new.
          const better = left.filter(({ isProven, createdAt }) => isProven && createdAt >= gone.createdAt);
          expect(better.length).toBeGreaterThanOrEqual(gone.isProven ? Math.max(1, rules.least) : 1);
          // And whatever goes, something newer that stays can replace its data.
          expect(
            left.some(({ contents, createdAt }) => createdAt >= gone.createdAt && canReplace(contents, gone.contents)),
          ).toBe(true);
        }
        // What is kept is kept again at the next prune, and each target is judged alone.
        expect(planRetention(stays, rules, now).every(({ keptAs }) => keptAs !== null)).toBe(true);
        const alone = planRetention(
          backups.filter(({ target }) => target === 'shop'),
          rules,
          now,
        );
        expect(alone).toEqual(plan.filter(({ backup: { target } }) => target === 'shop'));
      }),
      { numRuns: 200 },
    );
  });
});

it("keeps backups that are dated in the future, and doesn't let them replace others", () => {
  expect(kept([backup(-300), backup(10), backup(20)], { least: 1 })).toEqual([
    'age--300 dated in the future',
    'age-10 among the newest',
  ]);
});

describe('a clock that jumps a year ahead', () => {
  const before = [365, 366, 367, 371, 373].map((age) => backup(age));
  const week = (from: number) => [365, 366, 367, 371].slice(from).map((age) => `age-${age} before a long break`);

  it('costs none of the backups that were recent', () => {
    expect(kept([backup(0), ...before], { least: 1 })).toEqual(['age-0 young', ...week(0)]);
    expect(kept(before, { least: 1 })).toEqual(['age-365 among the newest', ...week(1)]);
  });

  it('was a real break, once backups have gone on for as long as they are kept', () => {
    expect(kept([backup(0), backup(7), ...before], { least: 1 })).toEqual(['age-0 young']);
  });
});

it.each([4, 8, 14, 26])('a clock that jumps %i days ahead costs no recent backup', (jump) => {
  const week = [1, 2, 3, 4, 5, 6, 7].map((age) => backup(age + jump));
  expect(kept(week)).toHaveLength(7);
  expect(kept([backup(0), ...week, backup(8 + jump)])).toHaveLength(8);
});

it.each<[string, (hour: number) => boolean]>([
  ['hourly', () => true],
  ['daily', (hour) => hour % 24 === 0],
  ['weekday', (hour) => hour % 24 === 0 && hour % 168 < 120],
  ['weekly', (hour) => hour % 168 === 0],
])('%s backups have no break', (_, isDue) => {
  for (const days of [1, 7, 14]) {
    let backups: Candidate[] = [];
    for (let hour = 0; hour < 40 * 24; hour++) {
      const made = backup(-hour / 24 - (hour % 5) / 1440);
      if (isDue(hour)) backups.push(made);
      if (hour % 12 !== 0) continue;
      const plan = planRetention(backups, { ...few, days }, made.createdAt);
      expect(plan.map(({ keptAs }) => keptAs)).not.toContain('before a long break');
      backups = plan.flatMap((each) => (each.keptAs ? each.backup : []));
    }
  }
});

it('a daily prune thins out the last week of a retired target', () => {
  let backups = [0, 1, 2, 3, 4, 5, 6].map((age) => backup(age));
  for (let day = 1; day < 60; day++)
    backups = planRetention(backups, few, backup(-day).createdAt).flatMap((each) => (each.keptAs ? each.backup : []));
  expect(backups).toHaveLength(few.least);
});

describe('after a marked drop of keys', () => {
  const nightly = (nights: readonly number[]) =>
    nights.map((keys, age) => backup(age, { contents: { ...holding(keys), permanent: new Map([[0, keys]]) } }));
  const times = (count: number, keys: number) => Array<number>(count).fill(keys);

  it('keeps the backup before it while no newer one has as many keys', () => {
    expect(kept(nightly([...times(40, 300), 1000]))).toContain('age-40 newer ones lack its data');
  });

  it('keeps the backup before each one, also if new keys have filled the server', () => {
    const nights = [...times(9, 1000), 400, 1000, 1000, 1000, 10, 1000, 1000];
    expect(kept(nightly(nights)).slice(7)).toEqual([9, 10, 13, 14].map((age) => `age-${age} next to a loss of keys`));
  });
});

it('keeps four weekly backups by default', () => {
  const nightly = Array.from({ length: 60 }, (_, age) => backup(age));
  expect(kept(nightly, defaultRetention).slice(7)).toEqual(['age-8 weekly', 'age-15 weekly']);
});
