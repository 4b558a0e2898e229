import { expect, test } from 'vitest';
import { judgementOn } from '../../../verdict.ts';
import { projectView } from '../../view.ts';
import { configFile, logOf, unconnected } from '../example-parts.ts';
import { deadServer, expectedByFile } from '../example-servers.ts';
import { type ExampleFacts, exampleFacts } from '../examples.ts';
import { didYouMean, rightPort } from './other-ports.ts';

const refused = '127.0.0.1:6379';
/** An application whose port is refused, beside servers of unknown people. */
function beside(ports: number[], others: Extract<ExampleFacts, { targets: unknown }>['targets'] = {}) {
  const candidates = ports.map((port) => ({
    host: '127.0.0.1',
    port,
    login: 'not-tried' as const,
    configInProject: null,
    role: null,
  }));
  const own = {
    endpoints: { [refused]: { ...unconnected('refused', ['127.0.0.1']), elsewhere: { candidates, unknown: [] } } },
  };
  const facts = exampleFacts({ targets: { 'redis://:***@127.0.0.1:6379/0': own, ...others } });
  const at = projectView(facts).targets.flatMap(({ endpoints }) =>
    endpoints.filter(({ subject }) => subject === refused),
  )[0];
  if (at === undefined) throw new Error('the example has no such server');
  return at;
}

test('one other server may be the one that is meant', () => {
  expect(didYouMean(beside([33000]))).toMatchObject({
    text: 'Redis is running on port 33000. Did you mean that one?',
    port: 33000,
  });
  expect(rightPort(beside([33000]))).toBeNull();
});

test('of several none can be chosen by a yes', () => {
  expect(didYouMean(beside([33002, 33000]))).toMatchObject({
    text: 'Redis is running on the ports 33000 and 33002. Did you mean one of them?',
    port: null,
    edits: [],
  });
  expect(didYouMean(beside([1, 2, 3, 4, 5]))?.text).toBe(
    'Redis is running on the ports 1, 2, 3 and 2 more. Did you mean one of them?',
  );
});

test('without another server, and where another declaration names it, nothing is asked', () => {
  expect(didYouMean(beside([]))).toBeNull();
  expect(
    didYouMean(beside([33000], { 'redis://127.0.0.1:33000/0': { endpoints: { '127.0.0.1:33000': {} } } })),
  ).toBeNull();
});

test.each([
  ['a package whose log is unreadable, or in the journal', 'common-place', {}],
  ['a package whose server has run', 'common-place', { log: logOf('ready') }],
  ["the project's own server", 'project', {}],
] as const)('no other Redis is offered beside %s', (_, foundBy, more) => {
  const candidates = [
    { host: '127.0.0.1', port: 7001, login: 'not-tried' as const, configInProject: null, role: null },
  ];
  const own = { ...deadServer, expected: expectedByFile, configFile: configFile([['port', '6379']], { foundBy }) };
  const facts = exampleFacts({ endpoints: { [refused]: { ...own, ...more, elsewhere: { candidates, unknown: [] } } } });
  const [root] = judgementOn(facts).roots;
  expect([root?.finding.cause.code, root?.finding.found.question]).toEqual(['process/not-running', undefined]);
});
