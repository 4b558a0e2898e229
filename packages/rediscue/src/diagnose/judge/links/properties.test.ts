import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Fact, Facts } from '../../../facts/index.ts';
import { isOfFiles, isRecorded } from '../causes/example.ts';
import { type EndpointExample, exampleFacts } from '../causes/example-facts.ts';
import { examplesOf } from '../causes/generated/examples.ts';
import { causes } from '../causes/generated/index.ts';
import { compose, connected, factsOf, judged, type Situation, withClient } from './running.fixture.ts';

const bad = causes.flatMap((cause) => examplesOf(cause).bad);

/** Every faulty file that a cause knows. A compose file beside the one in use gets another name. */
const faultyFiles = bad
  .filter(isOfFiles)
  .flatMap(({ files }) => Object.entries(files))
  .map(
    ([name, text]) => [name.replace(/^(?:docker-)?compose\.(override\.)?ya?ml$/, 'compose.prod.yaml'), text] as const,
  );

const images = [
  'shop:1',
  'directus/directus:10.3.0',
  'n8nio/n8n',
  'apache/airflow:2',
  'nextcloud',
  'netboxcommunity/netbox',
];

test("adding a file, or changing an image's name, never makes a working link fail", async () => {
  const added = fc.array(fc.constantFrom(...faultyFiles), { maxLength: 3 });
  const variables = fc.constantFrom(undefined, 'CACHE_REDIS_HOST: redis, CACHE_STORE: redis', 'QUEUE: "redis:6379"');
  await fc.assert(
    fc.property(added, fc.constantFrom(...images), variables, async (more, image, set) => {
      const files = { ...Object.fromEntries(more), 'compose.yaml': compose(image, set) };
      const { links, app, mark } = judged(await factsOf({ files, redis: withClient(), web: connected }));
      const own = links.filter((link) => link.app === 'web').map(({ state }) => state);
      expect(own).toContain('works');
      expect(own).not.toContain('fails');
      expect([app, mark === 'fails']).toEqual(['works', false]);
    }),
    { numRuns: 300 },
  );
});

const refusing = (error: string, kind: 'out-of-memory' | 'read-only' | 'misconf', id: string): Situation => {
  const write: EndpointExample['write'] = { state: 'refused', step: 'set', error, reply: error };
  return { redis: { ...withClient(40), write }, web: connected, logs: { kind, error: id, text: error } };
};

/** Faults of an app that is connected, as its log and its server show them. */
const situations: Situation[] = [
  refusing('OOM', 'out-of-memory', 'reply/oom'),
  refusing('READONLY', 'read-only', 'reply/readonly'),
  refusing('MISCONF', 'misconf', 'reply/misconf'),
  {
    redis: withClient(16, { errorstat_NOAUTH: 'count=17' }),
    web: connected,
    logs: { kind: 'no-auth', error: 'reply/noauth', text: 'NOAUTH' },
  },
  { logs: { kind: 'refused', error: 'connection/refused', address: 'localhost:6379' } },
  { web: { state: 'crashed', keepsCrashing: true } },
];

/** These say which servers there are. All others come from a log, a right or a probe. */
const isKept = ({ probe }: Fact): boolean => ['target', 'learned', 'consumers', 'program', 'objects'].includes(probe);

const takenAway = (fact: Fact): Fact[] =>
  'value' in fact.data ? [{ ...fact, data: { state: 'refused', reply: 'NOPERM' } } as Fact] : [];

const isTickForApp = ({ mark, app, sentence }: ReturnType<typeof judged>): boolean =>
  mark === 'works' && (app === 'works' || /using Redis|app works/.test(sentence));

test('taking away a log, a right or a probe never turns ✖ or ? into a tick for the app', async () => {
  const withApp = await Promise.all(situations.map(factsOf));
  const examples = bad.filter(isRecorded).map(({ facts }) => exampleFacts(facts));
  const verdicts = new Map<Facts, ReturnType<typeof judged>>();
  const judgeOnce = (facts: Facts) => verdicts.getOrInsertComputed(facts, judged);
  const lacksTick = (facts: Facts) => ['fails', 'unknown'].includes(judgeOnce(facts).mark);
  expect(withApp.filter(lacksTick)).toHaveLength(situations.length);
  // What the app itself has shown stays true without the check that has found more.
  const isOnlyChecked = (facts: Facts) =>
    !judgeOnce(facts).links.some((each) => each.witness === 'app' && each.state === 'works');
  const all = fc.oneof(fc.constantFrom(...withApp), fc.constantFrom(...examples));
  const lessened = all.chain((facts) =>
    fc.tuple(fc.constant(facts), fc.subarray(facts.facts.filter((each) => !isKept(each)))),
  );
  await fc.assert(
    fc.property(lessened, ([facts, gone]) => {
      fc.pre(lacksTick(facts) && isOnlyChecked(facts));
      const left = facts.facts.flatMap((fact) => (gone.includes(fact) ? takenAway(fact) : fact));
      expect(isTickForApp(judged({ ...facts, facts: left }))).toBe(false);
    }),
    { numRuns: 600 },
  );
});

test('no example has a link that fails under a tick, or a ✖ with exit code 0', () => {
  const all = causes
    .map(examplesOf)
    .flatMap(({ bad, good }) => [...bad, ...good])
    .filter(isRecorded);
  const wrong = all.filter(({ facts }) => {
    const { links, mark, exit } = judged(exampleFacts(facts));
    return mark === 'works' ? links.some(({ state }) => state === 'fails') : mark === 'fails' && exit !== 1;
  });
  expect(wrong.map(({ name }) => name)).toEqual([]);
});
