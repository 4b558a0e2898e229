import { expect, test } from 'vitest';
import type { Link } from '../../facts/diagnosis/link.ts';
import type { RootCause } from './contract.ts';
import { leadingFirst } from './leading.ts';
import { sample } from './sample.fixture.ts';

const failing: Link = {
  app: 'web',
  isRunning: true,
  isOfProject: true,
  target: null,
  address: 'cache:6379',
  state: 'fails',
  stage: 'command',
  witness: 'server',
  at: null,
};

const causeOf = (key: string, fields: Partial<RootCause>): RootCause => ({
  key,
  code: 'queue/no-worker',
  severity: 'error',
  target: null,
  summary: `The queue \`${key}\` has no worker.`,
  where: [],
  chain: [],
  evidence: [],
  remedies: [],
  ...fields,
});

const leadOf = (links: Link[], rootCauses: RootCause[]): string | undefined =>
  leadingFirst({ ...sample, links, rootCauses })[0]?.key;

test.each([
  ['mail', 'mail'],
  ['orders (audit)', 'orders'],
])('jobs that wait in %s put the cause about that queue first', (name, expected) => {
  const causes = [
    causeOf('email', { queue: { name: 'email', group: null } }),
    causeOf('mail', { queue: { name: 'mail', group: null } }),
    causeOf('orders', { queue: { name: 'orders', group: 'audit' } }),
  ];
  const link: Link = { ...failing, reason: 'jobs-overdue', queue: { name, database: 0, waiting: 25 } };
  expect(leadOf([link], causes)).toBe(expected);
});

test("the cause behind the first app's error comes before the one behind another app's", () => {
  const code = 'app/logged-error';
  const [first, second] = ['connect ECONNREFUSED 10.0.0.1:6379', 'connect ECONNREFUSED 10.0.0.1:63790'];
  const causes = [second, first].map((quote) =>
    causeOf(quote, { code, chain: [{ code, why: `the application logged "${quote}"`, quote, evidence: [] }] }),
  );
  const links = [first, second].map((quote, at): Link => ({ ...failing, app: `web-${at}`, witness: 'app', quote }));
  expect(leadOf(links, causes)).toBe(first);
});
