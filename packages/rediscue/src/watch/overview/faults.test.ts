import { expect, test } from 'vitest';
import { openText } from '../../cli/commands/incidents/show.ts';
import { wrongNow } from '../agent/status.ts';
import { failure } from '../probes/failure.ts';
import { overviewOf } from './index.ts';
import { diagnosisOf, incidentsOf, member, membersOf, now, seen } from './seen.fixture.ts';

const unavailable = ['unavailable', { group: 'shop' }] as const;

/** What somebody reads who was just woken. */
test.each([
  ['memory/full-noeviction', 'memory-full', /its memory is full .* noeviction/, /^Raise the limit to/],
  ['auth/password-wrong', ...unavailable, /password/, /password/],
  ['network/nothing-listening', ...unavailable, /^Nothing is running on/, /./],
  ['replication/link-down', 'replica-link-down', /replica|replicat/i, /./],
  ['persistence/disk-full', 'snapshot-failed', /disk/, /./],
  ['network/connection-limit', ...unavailable, /clients|connections/, /./],
  ['process/busy-script', ...unavailable, /script|EVAL|function/i, /./],
  ['tls/expired', ...unavailable, /certificate .*expired/, /certificate/],
  ['sentinel/primary-down', ...unavailable, /Sentinel/, /./],
] as const)('%s is the sentence, with its next step, as `rediscue alerts` says it', (code, rule, ...rest) => {
  const [headline, next] = rest.slice(-2) as [RegExp, RegExp];
  const diagnosis = diagnosisOf(code);
  const members = membersOf(diagnosis.report);
  const labels = {
    group: 'shop',
    ...(rule !== 'unavailable' && { instance: members[0]?.planned.subject.instance ?? '' }),
  };
  const open = incidentsOf(rule, labels, diagnosis, members);
  const document = overviewOf(seen({ agent: { diagnosis, members, open } }));
  expect(document.state).toBe('broken');
  expect(document.sentence).toMatch(headline);
  expect(document.first?.next?.title).toMatch(next);
  expect(document.chain.at(-1)).toMatchObject({ isRoot: true });
  expect(document.chain.at(-1)?.evidence.length).toBeGreaterThan(0);
  expect(document.chain.map(({ says }) => says)).not.toContain(document.sentence);
  expect(JSON.stringify(document)).not.toMatch(/undefined|NaN|\[object/);
  const [first] = wrongNow({ diagnosis, members, open });
  if (first === undefined) throw new Error('nothing is wrong');
  const inTerminal = openText(first, now).replace(/\n */g, ' ');
  expect(inTerminal).toContain(document.sentence);
  expect(
    [document.first?.next?.title, ...(document.first?.next?.commands ?? [])].some((text) =>
      inTerminal.includes(text ?? ''),
    ),
  ).toBe(true);
});

test('an alert that nobody has explained yet and what a diagnosis found before it are one fault', () => {
  const diagnosis = diagnosisOf('network/nothing-listening');
  const members = membersOf(diagnosis.report);
  const open = incidentsOf(...unavailable, null, members);
  expect(open.map(({ headline }) => headline)).toEqual(["Applications can't write to shop."]);
  const wrong = wrongNow({ diagnosis, members, open });
  expect(wrong).toMatchObject([
    { headline: expect.stringMatching(/^Nothing is running on/), step: expect.any(Object) },
  ]);
});

test('a machine that is gone names all servers that ran there', () => {
  const members = [1, 2, 3].map((number) =>
    member(`db-1:638${number}`, { isUp: false, failure: failure('unreachable') }),
  );
  const open = incidentsOf('host-down', { host: 'db-1' }, null, members);
  const problem = 'The first diagnosis is still running.';
  const { sentence, affected, chain } = overviewOf(seen({ agent: { diagnosis: null, problem, members, open } }));
  expect(sentence).toBe('No Redis server on db-1 answers');
  expect(affected.map(({ name, state }) => [name, state])).toEqual(
    members.map(({ planned }) => [planned.subject.instance, 'broken']),
  );
  expect(chain.map(({ says }) => says)).toEqual(['The first diagnosis is still running']);
});

test('what a diagnosis finds on a dead machine explains it, and is no other problem', () => {
  const diagnosis = diagnosisOf('network/unreachable');
  const members = membersOf(diagnosis.report, { isUp: false, failure: failure('unreachable') });
  const host = members[0]?.planned.subject.host ?? '';
  const open = incidentsOf('host-down', { host }, null, members);
  const { others, chain } = overviewOf(seen({ agent: { diagnosis, members, open } }));
  expect(others).toEqual([]);
  expect(chain.map(({ says, isRoot }) => [says, isRoot])).toEqual([[expect.stringMatching(/route|reach/), true]]);
});

test('a server that was full and then stopped is down', () => {
  const diagnosis = diagnosisOf('network/nothing-listening');
  const members = membersOf(diagnosis.report, { isUp: false, failure: failure('refused') });
  const instance = members[0]?.planned.subject.instance ?? '';
  const full = incidentsOf('memory-full', { group: 'shop', instance }, diagnosisOf('memory/full-noeviction'), members);
  const down = incidentsOf('unavailable', { group: 'shop' }, diagnosis, members);
  const { sentence, others } = overviewOf(seen({ agent: { diagnosis, members, open: [...full, ...down] } }));
  expect(sentence).toMatch(/^Nothing is running on /);
  expect(others).toEqual([]);
});

test('a replica without a link says where the reason is, even if no diagnosis reaches it', () => {
  const members = [member('a:6379'), member('b:6379', { role: 'replica' })];
  const open = incidentsOf('replica-link-down', { group: 'shop', instance: 'b:6379' }, null, members);
  const { first } = overviewOf(seen({ agent: { members, open } }));
  expect(first?.next?.title).toBe('Read the log of b:6379');
  expect(first?.next?.notes).toEqual([expect.stringMatching(/NOAUTH.*`masterauth`/)]);
});
