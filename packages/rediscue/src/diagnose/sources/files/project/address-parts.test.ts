import { expect, test } from 'vitest';
import { foundInFiles } from '../../../judge/found-in-files.fixture.ts';

const compose = (url: string) =>
  `services:\n  app:\n    image: shop:1\n    environment:\n      REDIS_URL: ${url}\n  redis:\n    image: redis:7.4\n` +
  '    ports: ["6380:6379"]\n';

test.each([
  ['redis://${CACHE_HOST}:${CACHE_PORT}/0', 'CACHE_HOST=localhost\nCACHE_PORT=6379\n', 'localhost-in-container .env:1'],
  ['redis://redis:${CACHE_PORT:-6379}', 'CACHE_HOST=redis\nCACHE_PORT=6380\n', 'wrong-port .env:2'],
  ['redis://redis:${CACHE_PORT:-6380}', 'CACHE_HOST=redis\n', 'wrong-port compose.yml:5'],
  ['redis://$CACHE_HOST', 'OTHER=1\nCACHE_HOST=127.0.0.1\n', 'localhost-in-container .env:2'],
])('%s with %j: the line with the wrong part is named', async (url, settings, expected) => {
  const found = await foundInFiles({ 'compose.yml': compose(url), '.env': settings }, /^config\//);
  expect(found.map((each) => each.split(' ').slice(0, 2).join(' '))).toEqual([`config/${expected}`]);
});
