import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { timesOf } from '../../../src/config/schedule-times.ts';
import { Schedule } from '../../../src/config/schema/watch-schedule.ts';
import { tasksOf } from '../../../src/watch/schedule/tasks.ts';

const berlin = 'Europe/Berlin';

/** Each time from noon on, as the clocks on the wall show it. */
function following(text: string, from: string, count: number, timeZone = berlin): string[] {
  const times = timesOf(text, timeZone);
  const found: string[] = [];
  let at: number | null = Date.parse(from);
  while (found.length < count && at !== null) {
    at = times?.next(at) ?? null;
    if (at === null) break;
    expect(times?.last(at)).toBe(at);
    expect(times?.last(at - 1)).toBeLessThan(at);
    found.push(new Date(at).toLocaleString('sv', { timeZone, dateStyle: 'short', timeStyle: 'short' }));
  }
  return found;
}

describe('the times of a task', () => {
  it.each([
    ['02:00', ['2026-12-22 02:00', '2026-12-23 02:00']],
    ['sunday 03:00', ['2026-12-27 03:00', '2027-01-03 03:00']],
    ['Mon, THU 3:30', ['2026-12-24 03:30', '2026-12-28 03:30']],
    ['every 6h', ['2026-12-21 13:00', '2026-12-21 19:00']],
    ['every 36h', ['2026-12-22 13:00', '2026-12-24 01:00']],
    ['30 4 1 * *', ['2027-01-01 04:30', '2027-02-01 04:30']],
    ['0 3 * * 7#1', ['2027-01-03 03:00', '2027-02-07 03:00']],
    ['@weekly', ['2026-12-27 00:00', '2027-01-03 00:00']],
  ])('%s', (text, expected) => {
    expect(following(text, '2026-12-21T11:00Z', 2)).toEqual(expected);
  });

  it.each([
    // 02:30 does not exist on 28 March, and comes twice on 25 October.
    ['02:30', '2027-03-27T12:00Z', ['2027-03-28 03:00', '2027-03-29 02:30']],
    ['30 2,14 * * *', '2027-03-27T20:00Z', ['2027-03-28 03:00', '2027-03-28 14:30']],
    ['02:30', '2026-10-24T12:00Z', ['2026-10-25 02:30', '2026-10-26 02:30']],
    ['sunday 02:30', '2026-10-24T12:00Z', ['2026-10-25 02:30', '2026-11-01 02:30']],
  ])('%s when summer time changes, from %s', (text, from, expected) => {
    expect(following(text, from, 2)).toEqual(expected);
  });

  it.each([
    '',
    '2 o’clock',
    '24:00',
    '02:60',
    'funday 03:00',
    'sunday',
    'every',
    'every 0h',
    'every 10s',
    'every 400d',
    'every 6',
    '* * * *',
    '* * * * * *',
    '61 * * * *',
    '0 0 31 2 *',
    '@reboot',
    '2027-01-31T02:00:00',
  ])('are refused: %s', (text) => {
    expect(timesOf(text)).toBeNull();
    expect(Schedule.safeParse({ backup: text }).success).toBe(false);
  });
});

describe('the tasks of the settings', () => {
  const tasks = (schedule: string, project: Parameters<typeof tasksOf>[1] = {}) =>
    tasksOf(Schedule.parse(parse(schedule)), project, '/shop');

  it('have names of their own, and one lane for each store', () => {
    const all = tasks(
      `
      backup: [{ at: "02:00", target: [cache, queue] }, { at: every 6h, target: cache, store: s3://far/shop/ }, every 1d]
      verify: ["04:00", { at: "05:00", store: s3://far/shop }]
      prune: { at: "06:00", days: 14 }
      audit: monday 08:00
      summary: { morning: "08:00", evening: "18:00" }
    `,
      { backup: { store: 'backups' } },
    );
    expect(all.map(({ name, lane }) => [name, lane])).toEqual([
      ['backup cache', '/shop/backups'],
      ['backup queue', '/shop/backups'],
      ['backup cache s3://far/shop/', 's3://far/shop'],
      ['backup', '/shop/backups'],
      ['verify', '/shop/backups'],
      ['verify s3://far/shop', 's3://far/shop'],
      ['prune', '/shop/backups'],
      ['audit', 'audit'],
      ['summary', 'summary'],
    ]);
  });

  it('are those of the manual', () => {
    const manual = readFileSync(join(import.meta.dirname, '../../../../../docs/watch-schedule.md'), 'utf8');
    const { watch, ...project } = parse(/```yaml\n(.*?)```/s.exec(manual)?.[1] ?? '');
    const all = tasksOf(Schedule.parse(watch.schedule), project, '/shop');
    expect(all.map(({ name }) => name)).toEqual(['backup cache', 'verify', 'drill', 'prune', 'audit', 'summary']);
    const written = [...manual.matchAll(/^\| (`.*?`) +\| (?:every|on|as) /gm)].flatMap(([, code = '']) =>
      code.split('`, `'),
    );
    expect(written).toHaveLength(5);
    for (const text of written) expect(timesOf(text.replace(/[`"]/g, ''))).not.toBeNull();
  });

  it.each([
    [{}, [null]],
    [{ cache: 'redis://a/0', sessions: 'redis://user@a/1?x=1', queue: { host: 'b' } }, ['cache', 'queue']],
    [{ all: { sentinels: ['s1', 's2'] }, reports: { host: 'b', readOnly: true } }, ['all']],
    [{ a: 'sentinel://s1?master=a', b: 'sentinel://s1?master=b', c: 'sentinel://s1?master=b&db=1' }, ['a', 'b']],
    [{ reports: { host: 'b', readOnly: true } }, [null]],
    [{ a: { host: 'a', readOnly: true }, b: { host: 'b', readOnly: true } }, ['a', 'b']],
  ])('back up each server of %o once', (targets, expected) => {
    expect(tasks('backup: "02:00"', { targets }).map(({ target }) => target)).toEqual(expected);
  });
});
