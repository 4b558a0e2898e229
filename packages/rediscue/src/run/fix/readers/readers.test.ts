import { describe, expect, test } from 'vitest';
import { filesOf } from '../../../diagnose/files/files.fixture.ts';
import type { Edit } from '../../../diagnose/fixes/action.ts';
import { factsOfFiles } from '../../../diagnose/project.ts';
import { byHand } from '../../../diagnose/report/by-hand.ts';
import type { Report } from '../../../diagnose/report/contract.ts';
import { isSerious } from '../../../diagnose/report/verdict-line.ts';
import { verdictOn } from '../../../diagnose/verdict.ts';
import { composeModelOf } from '../compose-model.ts';
import { planOf } from '../plan.ts';
import { report, root } from '../reports.fixture.ts';

type Texts = Record<string, string>;

const secret = 'kq83hvTz01mmXa7p';
const code = { 'main.js': '' };
const compose = (app: string, redis = ''): string =>
  `services:\n  redis: { image: "redis:8", ports: ["127.0.0.1:6380:6379"]${redis} }\n` +
  `  app:\n    image: shop:1\n${app.replace(/^/gm, '    ')}\n`;
const audit = async (texts: Texts): Promise<Report> => {
  const all = verdictOn(await factsOfFiles(filesOf(texts)), 0, filesOf(texts).bytes);
  return { ...all, rootCauses: all.rootCauses.filter(isSerious) };
};

/** The files that `--fix` changes, and the printed steps. Without a report, the audit finds the fault. */
async function fixed(texts: Texts, given?: Report): Promise<{ changed: Texts; steps: string }> {
  const files = filesOf(texts);
  const model = await composeModelOf(files);
  const offered = model.forAllReaders(given ?? (await audit(texts)));
  expect(JSON.stringify(offered)).not.toContain(secret);
  expect(model.forAllReaders(offered).rootCauses).toEqual(offered.rootCauses);
  const { changes } = planOf(offered, files.bytes, model);
  const changed = Object.fromEntries(changes.map(({ file, after }) => [file, String(after)]));
  if (given === undefined && changes.length > 0) {
    const after = await audit({ ...texts, ...changed });
    expect(after.rootCauses.map(({ summary }) => summary)).toEqual([]);
  }
  return { changed, steps: offered.rootCauses.flatMap(({ remedies }) => remedies.flatMap(byHand)).join('\n') };
}

describe("a container's address", () => {
  const env = { '.env': 'REDIS_URL="redis://localhost:6380/2?family=4" # cache\n' };
  const url = 'redis://redis:6379/2?family=4';

  test.each([
    ['\n  - A=b # why', `\n  - REDIS_URL=${url}\n  - A=b # why`],
    ['\n- A=b', `\n- REDIS_URL=${url}\n- A=b`],
    ['\n    A: b', `\n    REDIS_URL: "${url}"\n    A: b`],
    [' [A=b]', ` ["REDIS_URL=${url}",A=b]`],
    [' { A: b }', ` { REDIS_URL: "${url}", A: b }`],
    ['\n  - REDIS_URL # why', `\n  - "REDIS_URL=${url}" # why`],
    ['\n  REDIS_URL:', `\n  REDIS_URL: "${url}"`],
    ['\n  REDIS_URL: ${REDIS_URL:-redis://x} # why', `\n  REDIS_URL: "${url}" # why`],
  ])('goes into `environment:%j`', async (before, after) => {
    for (const end of ['\n', '\r\n']) {
      const file = (text: string) => ({
        'compose.yml': compose(`env_file: .env\nenvironment:${text}`).replaceAll('\n', end),
      });
      expect((await fixed({ ...code, ...env, ...file(before) })).changed).toEqual(file(after));
    }
  });

  test.each([
    ['x-e: &e { A: b }', 'environment: *e', `environment: { <<: *e, REDIS_URL: "${url}" }`],
    ['x-e: &e { environment: { A: b } }', '<<: *e', `&e { environment: { REDIS_URL: "${url}", A: b } }`],
  ])('keeps the variables of %s', async (anchor, app, line) => {
    const { changed } = await fixed({
      ...code,
      ...env,
      'compose.yml': `${anchor}\n${compose(`env_file: .env\n${app}`)}`,
    });
    expect(changed).toEqual({ 'compose.yml': expect.stringContaining(line) });
  });

  test.each([
    ['REDIS_URL=redis://localhost/1', 'REDIS_URL: "redis://redis/1"'],
    ['H=localhost\nREDIS_URL=redis://${H}:6380/1', 'REDIS_URL: "redis://redis:6379/1"'],
    ['REDIS_HOST=localhost\nREDIS_PORT=6380', 'REDIS_HOST: "redis", REDIS_PORT: "6379"'],
    [
      'REDIS_URL=redis://localhost:6380/1\nREDIS_QUEUE_URL=redis://localhost:6380/2',
      'REDIS_URL: "redis://redis:6379/1", REDIS_QUEUE_URL: "redis://redis:6379/2"',
    ],
  ])('gets one new `environment` for %j', async (lines, entries) => {
    const { changed } = await fixed({
      ...code,
      '.env.production': lines,
      'compose.yml': compose('env_file: .env.production'),
    });
    expect(changed).toEqual({
      'compose.yml': expect.stringContaining(`app:\n    environment: { ${entries} }\n    image`),
    });
  });

  test('may be only a port', async () => {
    const app = compose('env_file: .env\nenvironment:\n  - REDIS_HOST=redis');
    const { changed } = await fixed({ ...code, '.env': 'REDIS_HOST=localhost\nREDIS_PORT=6380', 'compose.yml': app });
    expect(changed).toEqual({ 'compose.yml': expect.stringContaining('- REDIS_PORT=6379') });
  });

  test.each([
    ['localhost', 'SPRING_DATA_REDIS_HOST'],
    ['${CACHE_HOST:localhost}', 'CACHE_HOST'],
  ])("leaves a framework's setting %s alone", async (value, name) => {
    const { changed } = await fixed({
      'pom.xml': '<artifactId>spring-boot-starter-data-redis</artifactId>',
      'src/main/resources/application.properties': `spring.data.redis.host=${value}\n`,
      'compose.yml': compose('build: .'),
    });
    expect(changed).toEqual({ 'compose.yml': expect.stringContaining(`{ ${name}: "redis" }`) });
  });

  test("replaces each of the code's defaults in one `environment`", async () => {
    const client = (use: string, db: number) => `new Redis(process.env.REDIS_${use}_URL || 'redis://localhost/${db}');`;
    const { changed } = await fixed({
      'package.json': '{"dependencies":{"ioredis":"5.9.0"}}',
      'app.js': `const Redis = require('ioredis');\n${client('SESSION', 1)}\n${client('QUEUE', 2)}\n`,
      'compose.yml': compose('build: .'),
    });
    expect(changed['compose.yml']?.match(/environment|redis:6379\/\d/g)).toHaveLength(3);
  });

  test('needs a variable if the code has the address of the host', async () => {
    const texts = {
      'package.json': '{"dependencies":{"ioredis":"5.9.0"}}',
      'app.js': "const Redis = require('ioredis');\nnew Redis('redis://localhost:6380/1');\n",
      'compose.yml': compose('build: .'),
    };
    const steps = expect.stringMatching(/app.js, line 2, read the variable REDIS_URL.*\n.*=redis:..redis:6379.1/);
    expect(await fixed(texts)).toEqual({ changed: {}, steps });
  });

  test("doesn't reach another environment through the base file", async () => {
    const { changed } = await fixed({
      ...code,
      ...env,
      'compose.yml': compose('init: true'),
      'compose.override.yml': 'services:\n  app:\n    env_file: .env\n',
      'compose.prod.yml': 'services:\n  app:\n    env_file: prod.env\n',
      'prod.env': 'REDIS_URL=rediss://cache.shop.internal\n',
    });
    expect(Object.keys(changed)).toEqual(['compose.override.yml']);
  });

  test.each([
    ['.env', {}],
    ['.env.docker', code],
  ])('is corrected in place if only containers read %s', async (file, more) => {
    const { changed } = await fixed({ ...more, [file]: env['.env'], 'compose.yml': compose(`env_file: ${file}`) });
    expect(changed).toEqual({ [file]: `REDIS_URL="${url}" # cache\n` });
  });
});

describe('a password', () => {
  const line = `REDIS_URL=redis://default:${secret}@localhost:6380/1\n`;
  const project = (file: string, text: string): Texts => ({
    ...code,
    [file]: text,
    'compose.yml': compose(`env_file: ${file}`, ', command: redis-server /etc/redis.conf'),
  });

  test('is referred to by its variable', async () => {
    expect((await fixed(project('.env', `REDIS_PASSWORD=${secret}\n${line}`))).changed).toEqual({
      'compose.yml': expect.stringContaining('"redis://default:${REDIS_PASSWORD}@redis:6379/1"'),
    });
  });

  test('gets a variable beside its URL', async () => {
    expect((await fixed(project('.env', line))).changed).toEqual({
      '.env': `${line}PASSWORD_IN_REDIS_LINE='${secret}'\n`,
      'compose.yml': expect.stringContaining('"redis://default:${PASSWORD_IN_REDIS_LINE}@redis:6379/1"'),
    });
  });

  test.each([
    ["Compose doesn't fill references from its file", project('.env.production', line)],
    ['the app refuses new variables', { ...project('.env', line), 'config.py': 'import pydantic_settings' }],
  ])('goes into a second env file if %s', async (_, texts) => {
    const steps = expect.stringMatching(/default:\*{3}@redis:6379\/1.*gitignore\n.*last `env_file` of `app`/);
    expect(await fixed(texts)).toEqual({ changed: {}, steps });
  });
});

describe("the host's address", () => {
  const host: Edit = { file: '.env', line: 1, find: 'redis', replace: '127.0.0.1' };
  const env = { '.env': 'REDIS_HOST=redis\nREDIS_PORT=6379\n' };

  test.each([
    ['env_file: .env', 'environment: { REDIS_HOST: "redis" }'],
    ['volumes: ["./:/opt/www"]', 'environment: { REDIS_HOST: "redis" }'],
    ['environment:\n  REDIS_URL: redis://${REDIS_HOST}:6379/${DB:-1}', 'REDIS_URL: redis://redis:6379/${DB:-1}'],
  ])('leaves a container with %j its own, and the line gets one edit', async (app, line) => {
    const other = root([{ ...host, find: 'REDIS_HOST=', replace: '#REDIS_HOST=' }], 'config/conflicting-sources');
    expect((await fixed({ ...env, 'compose.yml': compose(app) }, report(root([host]), other))).changed).toEqual({
      '.env': 'REDIS_HOST=127.0.0.1\nREDIS_PORT=6379\n',
      'compose.yml': expect.stringContaining(line),
    });
  });

  test('may be only a port', async () => {
    const port = { ...root([{ ...host, line: 2, find: '6379', replace: '6380' }]), target: 'redis://localhost:6379' };
    const { changed } = await fixed({ ...env, 'compose.yml': compose('env_file: .env') }, report(port));
    expect(changed['compose.yml']).toContain('{ REDIS_PORT: "6379" }');
  });
});
