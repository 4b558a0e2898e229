import { expect, test } from 'vitest';
import { catalogue } from '../../diagnose/judge/causes/catalogue.ts';
import { detailsOf } from '../incidents/details.ts';
import { usualStep } from '../incidents/next-step.ts';
import { advice, stepFields, stepText } from '../incidents/step.ts';
import { tasksOf } from '../reports/follow-ups.ts';
import { storedRecord } from '../reports/record.ts';
import { incident, known } from '../reports/reports.fixture.ts';
import { sectionsOf, titleOf } from '../reports/write.ts';
import { storedStep } from './earlier-records.ts';

test('a step that was stored as one line has its parts again', () => {
  for (const step of Object.keys(catalogue).flatMap((code) => usualStep(code, []) ?? []))
    expect(storedStep({ next: stepText(step) })).toEqual(step);
  const details = { next: 'Start it. Runbook, as root: rediscue run restart-redis' };
  expect(detailsOf(incident({ details })).step).toEqual(
    advice('Start it. Runbook, as root', 'rediscue run restart-redis'),
  );
  expect(detailsOf(incident({ details: null })).step).toBeNull();
});

test('a step with its parts is not read again, whatever it looks like', () => {
  const step = advice('web needs a password');
  expect(storedStep(stepFields(step))).toEqual(step);
});

const fix = (title: string) => ({ title, commands: [], runbook: null, verify: '', isCommand: false });
const earlier = (more: object) =>
  known({
    witnessed: storedRecord({
      witnessed: { cause: null, summary: '', evidence: [], where: [], affected: [], fixes: [], ...more },
    }).witnessed,
  });
const tasks = (more: object) =>
  tasksOf(earlier(more), { before: [], onCall: null, isFull: false }).map(({ what }) => what);

test.each([
  ['web', "Can't reach Redis", 'had 1,200 connections', "web (1,200 connections) couldn't reach Redis"],
  ['web', 'Can read, but not write', '1 connection', "web (1 connection) couldn't write to Redis"],
  ['No name, 10.0.0.7', "Can't get answers", '2 connections', 'A client without a name (2 connections) got no answers'],
  ['web', 'Connected, but new connections are refused', '2 connections', 'web (2 connections) got no new connections'],
  ['This application', 'It uses REDIS_URL (.env, line 1)', null, "This application couldn't use Redis"],
])('a report from stored sentences says who was affected: %s, %s', (name, says, figure, expected) => {
  expect(sectionsOf(earlier({ affected: [{ name, says, figure }] }))[0]?.lines[0]).toContain(expected);
});

test('an application with errors is not the title', () => {
  const affected = [{ name: 'web', says: null, figure: '5 errors a minute' }];
  expect(titleOf(earlier({ affected }))).toBe('The memory of cache is full');
});

test('follow-ups from stored sentences name the server, and put a conditional fix last', () => {
  expect(tasks({ cause: 'process/crashed', summary: 'db-1:6380 crashed.' })).toEqual([
    'Find out why db-1:6380 stopped',
  ]);
  const fixes = [fix('If it is a cache, evict'), fix('Set a TTL')];
  expect(tasks({ cause: 'memory/full-noeviction', fixes })).toEqual(['Set a TTL', 'If it is a cache, evict']);
});
