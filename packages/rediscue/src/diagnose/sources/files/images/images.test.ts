import { describe, expect, test } from 'vitest';
import { filesOf } from '../files.fixture.ts';
import { projectModel, readersFor } from '../project/index.ts';
import { knownImages } from './index.ts';

/** A service of an image beside a Redis that is called `redis`. */
async function targetsOf(image: string, variables: string, more = '') {
  const lines = variables === '' ? '' : `    environment:\n${variables.replace(/(\S+?)=(\S*) ?/g, "      $1: '$2'\n")}`;
  const text = `services:\n  app:\n    image: ${image}\n${lines}${more}  redis:\n    image: redis:7.2\n`;
  const files = filesOf({ 'compose.yaml': text });
  const { targets } = projectModel(files, await readersFor(files.paths));
  return targets.map(({ target: { fact }, server, consumers }) => ({
    name: fact.name,
    sources: fact.sources.map(({ name }) => name),
    isServed: server?.name === 'redis' && consumers[0]?.server?.password !== 'server-has-none',
    problems: fact.problems.filter(({ tolerated }) => !tolerated).map(({ reason }) => reason),
    instead: consumers.flatMap(({ unread }) => unread.flatMap(({ instead }) => instead?.name ?? [])),
  }));
}

const isValid = (targets: Awaited<ReturnType<typeof targetsOf>>): boolean =>
  targets.length > 0 &&
  targets.every(({ isServed, problems, instead }) => isServed && problems.length === 0 && instead.length === 0);

describe.each(knownImages.map((row) => [row.images[0] ?? '', row] as const))('%s', (image, { reads, good, bad }) => {
  test.runIf(reads !== '')(`reaches its Redis with ${good || 'no variable'}`, async () => {
    expect(isValid(await targetsOf(`${image}:1`, good))).toBe(true);
  });

  test(`doesn't with ${bad || 'no variable'}`, async () => {
    expect(isValid(await targetsOf(`${image}:1`, bad))).toBe(false);
  });
});

test('an address that is set elsewhere is not the default', async () => {
  expect(await targetsOf('ghcr.io/immich-app/immich-server:v1', 'REDIS_HOSTNAME=${REDIS_HOSTNAME}')).toEqual([]);
});

test('an unknown image may have its host in any variable: a port alone says nothing', async () => {
  expect(await targetsOf('example/modules:1', 'REDIS_BACKEND=redis REDIS_PORT=6379')).toEqual([]);
});

describe('the list of Redis Commander', () => {
  const image = 'rediscommander/redis-commander';

  test.each(['redis', 'local:redis', 'local:redis:6379:2', 'queue:redis:6379,test:redis:6379:1'])(
    '%s works',
    async (list) => {
      expect(isValid(await targetsOf(image, `REDIS_HOSTS=${list}`))).toBe(true);
    },
  );

  test.each(['redis:6379', 'local:redis:6379:0:moonlight', 'a:redis:6379,b:cache:6379'])("%s doesn't", async (list) => {
    const targets = await targetsOf(image, `REDIS_HOSTS=${list}`);
    expect([targets.length > 0, isValid(targets)]).toEqual([true, false]);
    expect(JSON.stringify(targets)).not.toContain('moonlight');
  });

  test('takes no password from the variable of the single connection', async () => {
    expect(isValid(await targetsOf(image, 'REDIS_HOSTS=local:redis REDIS_PASSWORD=moonlight'))).toBe(true);
  });

  test('is not how other images read the name', async () => {
    expect(await targetsOf('example/shop:1', 'REDIS_HOSTS=local:redis:6379')).toEqual([]);
  });
});

test('a version from before its switch always uses Redis', async () => {
  expect(await targetsOf('kutt/kutt:v2.7.4', 'REDIS_HOST=127.0.0.1')).toHaveLength(1);
  expect(await targetsOf('kutt/kutt:v3.2.0', 'REDIS_HOST=127.0.0.1')).toEqual([]);
});

test("the default doesn't count where mounted settings may replace it", async () => {
  expect(await targetsOf('chocobozzz/peertube', '')).toHaveLength(1);
  expect(await targetsOf('chocobozzz/peertube', '', '    volumes: ["./config:/config"]\n')).toEqual([]);
});
