import { expect, test } from 'vitest';
import { filesOf } from '../files.fixture.ts';
import { projectModel, readersFor } from './index.ts';

const cache = '  cache:\n    image: redis:7.2\n';

async function modelOf(texts: Record<string, string>) {
  const files = filesOf(texts);
  return projectModel(files, await readersFor(files.paths));
}

const shown = ({ targets }: Awaited<ReturnType<typeof modelOf>>) =>
  targets.map(({ target, server, consumers }) => [
    target.fact.name,
    server?.name,
    ...consumers.map(({ name }) => name),
  ]);

test.each([
  ['${APPDATA}/authelia:/config', 'authelia/configuration.yml', ''],
  ['${APPDATA}/authelia/configuration.yml:/config/configuration.yml:ro', 'authelia/configuration.yml', ''],
  ['${APPDATA}/authelia:/config', 'authelia/configuration.yml', 'APPDATA=/opt/docker\n'],
  ['/srv/stack/settings:/app/settings', 'settings/config.toml', ''],
  ['~/stack/config/app.json:/app/config.json', 'config/app.json', ''],
])('settings that %s may mount are those of its program', async (volume, path, env) => {
  const settings = {
    yml: 'session:\n  redis:\n    host: cache\n',
    toml: '[redis]\nhost = "cache"\n',
    json: '{"redis": {"host": "cache"}}',
  }[path.split('.')[1] ?? ''];
  const model = await modelOf({
    'compose.yaml': `services:\n  portal:\n    image: shop/portal:4\n    volumes: ["${volume}"]\n${cache}`,
    [path]: settings ?? '',
    ...(env && { '.env': env }),
  });
  expect(shown(model)).toEqual([['redis://cache:6379', 'cache', 'portal in compose.yaml']]);
});

test('settings that no container mounts are for what runs beside it', async () => {
  const model = await modelOf({
    'compose.yaml': `services:\n  portal:\n    image: shop/portal:4\n    volumes: ["/srv/portal:/config"]\n${cache}`,
    'config/app.json': '{"redis": {"host": "127.0.0.1"}}',
  });
  expect(shown(model)).toEqual([['redis://127.0.0.1:6379', undefined, 'the application']]);
});

const paperless = (more: string) =>
  `services:\n  paperless:\n    image: ghcr.io/paperless-ngx/paperless-ngx:2\n    ${more}\n${cache}`;

test.each([
  ['an env file with an unknown path', 'env_file: ${APPDATA}/paperless.env', true],
  ['one that is missing', 'env_file: paperless.env', false],
  ['a mounted file with an unknown path', 'volumes: ["${APPDATA}/paperless.conf:/etc/paperless.conf"]', false],
])('%s may set what an image has a default for', async (_, more, isLeftOut) => {
  const model = await modelOf({ 'compose.yaml': paperless(more) });
  expect(model.targets).toEqual([]);
  expect(model.problems.some((problem) => problem.isLeftOut)).toBe(isLeftOut);
});

test.each([
  ['PAPERLESS_OCR=deu\n', 'redis://localhost:6379'],
  ['PAPERLESS_REDIS=redis://cache\n', 'redis://cache:6379'],
])('a mounted file leaves the default, or sets another address: %j', async (text, expected) => {
  const volumes = 'volumes: ["./paperless.conf:/etc/paperless.conf"]';
  const model = await modelOf({ 'compose.yaml': paperless(volumes), 'paperless.conf': text });
  expect(model.targets.map(({ target }) => target.fact.name)).toEqual([expected]);
});

const nested = `jobs: ${'['.repeat(300)}redis${']'.repeat(300)}`;
test.each([
  ['compose.yaml', `services: {}\n#${' '.repeat(600_000)}`],
  ['compose.yaml', nested],
  ['config/redis.yaml', nested],
  ['config/redis.yaml', `redis: {host: cache}\nitems:\n${'  - redis\n'.repeat(21_000)}`],
  ['src/main/resources/application.yml', `spring: {data: {redis: {port: 6379}}}\n${'---\na: 1\n'.repeat(501)}`],
  ['.github/workflows/ci.yml', nested],
])('%s is reported as left out where a limit ends its reading', async (path, text) => {
  const { problems } = await modelOf({ [path]: text });
  expect(problems.filter(({ isLeftOut }) => isLeftOut)).toMatchObject([{ place: { file: path } }]);
});
