import { expect, test } from 'vitest';
import { findingsInFiles } from '../../../judge/found-in-files.fixture.ts';

const found = (code: string) =>
  findingsInFiles(
    {
      'compose.yaml': 'services:\n  web:\n    build: .\n    env_file: .env\n  jobs:\n    image: redis:8\n',
      '.env': 'REDIS_BROKER_PORT=6379\nREDIS_BROKER_PASSWORD=u8Zr2Kq0pLw5\n',
      'app.py': `import os, redis\n${code}\n`,
    },
    /^config\/localhost/,
  );
const port = 'os.getenv("REDIS_BROKER_PORT")';

test.each([
  `BROKER_URL = "redis://:{}@jobs:{}/0".format(os.getenv("REDIS_BROKER_PASSWORD"), ${port})\n` +
    'redis.from_url(BROKER_URL)',
  `redis.Redis(host="jobs", port=${port})`,
  `redis.Redis(host=discover(), port=${port})`,
  `PORT = ${port}`,
])('a port is no server on localhost beside %s', async (code) => {
  expect((await found(code)).map((each) => each.found.summary)).toEqual([]);
});

test('a client that only gets a port needs a host, and the variable of the port stays', async () => {
  const fixes = (await found(`redis.Redis(port=${port})`)).flatMap((each) => each.found.remedies ?? []);
  expect(fixes).toMatchObject([{ steps: [{ place: { file: 'app.py', line: 2 } }] }]);
  expect(fixes[0]?.title).not.toContain('REDIS_BROKER_PORT');
});

test('the variable for the host is set, if the code reads one', async () => {
  const [first] = await found(`redis.Redis(host=os.getenv("REDIS_BROKER_HOST"), port=${port})`);
  expect(first?.found.remedies?.[0]?.title).toBe('Set `REDIS_BROKER_HOST=jobs` for `web`');
});
