import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { composeReader } from '../compose/index.ts';
import { dotenvReader } from '../dotenv/index.ts';
import { templateVariant } from '../dotenv/templates.ts';
import { filesOf } from '../files.fixture.ts';
import { filesIn } from './files.ts';
import { projectModel } from './model.ts';
import { readersFor } from './readers.ts';

describe('the env files of a project', () => {
  let folder = '';
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'rediscue-dotenv-'));
  });
  afterEach(() => rmSync(folder, { recursive: true, force: true }));
  const read = async (files: Record<string, string>, environment: Record<string, string> = {}) => {
    for (const [file, text] of Object.entries(files)) writeFileSync(join(folder, file), text);
    const model = projectModel(filesIn(folder, { environment }), [dotenvReader]);
    // What would run with a copy of a template is apart.
    const targets = model.targets.filter(({ variant }) => variant !== templateVariant);
    return { targets: targets.map(({ target }) => target), unreadable: model.problems };
  };

  test('a template is none of them', async () => {
    const { targets } = await read({
      '.env': 'REDIS_URL=redis://real',
      '.env.example': 'REDIS_URL=redis://h',
      '.env.sample': 'REDIS_URL=redis://h',
      env: 'REDIS_URL=redis://h',
    });
    expect(targets.map(({ fact }) => fact.name)).toEqual(['redis://real:6379']);
  });

  test('places name the file and the line', async () => {
    const { targets } = await read({ '.env': '# app\nREDIS_HOST=your-redis-host\nREDIS_PORT=abc\n' });
    expect(targets[0]?.fact.sources.slice(0, 2)).toMatchObject([
      { kind: 'file', name: 'REDIS_HOST', place: { file: '.env', line: 2 } },
      { kind: 'file', name: 'REDIS_PORT', place: { file: '.env', line: 3 } },
    ]);
    expect(targets[0]?.fact.problems).toMatchObject([
      { kind: 'placeholder', part: 'host', place: { file: '.env', line: 2 } },
      { kind: 'invalid-url', part: 'port', place: { file: '.env', line: 3 } },
    ]);
  });

  test('the environment beats .env.local, which beats .env, variable by variable', async () => {
    const files = { '.env': 'REDIS_HOST=a\nREDIS_PORT=1\nREDIS_DB=1\n', '.env.local': 'REDIS_PORT=2\nREDIS_DB=2\n' };
    expect((await read(files, { REDIS_DB: '3' })).targets.map(({ fact }) => fact.name)).toEqual(['redis://a:2/3']);
  });

  test('the files of the environment that is named beat those for all, and local ones beat both', () => {
    const order = ['.env.production.local', '.env.local', '.env.production', '.env'];
    for (const [index, winner] of order.entries()) {
      const files = Object.fromEntries(order.slice(index).map((file, at) => [file, `REDIS_PORT=${index + at + 1}\n`]));
      const model = projectModel(filesOf(files, { NODE_ENV: 'production' }), [dotenvReader]);
      expect(model.targets[0]?.target.fact.sources[0]?.place?.file).toBe(winner);
    }
  });

  test('an empty variable of the environment hides the file', async () => {
    expect((await read({ '.env': 'REDIS_URL=redis://h' }, { REDIS_URL: '' })).targets).toEqual([]);
  });

  test('references are resolved over all of them', async () => {
    const { targets } = await read(
      { '.env': 'REDIS_URL="redis://:${PASS}@${HOST}:${PORT:-7}/0"\nHOST=file\n', '.env.local': 'HOST=local\n' },
      { PASS: 'p$HOST' },
    );
    expect(targets[0]?.fact.name).toBe('redis://:***@local:7/0');
    expect(targets[0]?.credentials.password).toBe('p$HOST');
  });

  test('a reference to nothing is an unset variable; in single quotes it is literal text', async () => {
    const [unset] = (await read({ '.env': 'REDIS_URL=redis://:${REDIS_SECRET}@h:1\n' })).targets;
    expect(unset?.fact).toMatchObject({
      password: { set: false },
      problems: [
        { kind: 'unset-variable', part: 'password', text: '${REDIS_SECRET}', place: { file: '.env', line: 1 } },
      ],
    });
    const [host] = (await read({ '.env': 'A=1\nREDIS_HOST=${NOWHERE}\n' })).targets;
    expect(host?.fact.problems).toMatchObject([{ kind: 'unset-variable', part: 'host', place: { line: 2 } }]);
    const [literal] = (await read({ '.env': "REDIS_URL='redis://:${REDIS_SECRET}@h:1'\n" })).targets;
    expect(literal?.fact.problems).toMatchObject([{ kind: 'unexpanded-variable', part: 'password' }]);
  });

  test('rings and avalanches of references end', async () => {
    const avalanche = Array.from({ length: 200 }, (_, index) => `A${index}="\${A${index + 1}}\${A${index + 1}}"`).join(
      '\n',
    );
    const { targets } = await read({
      '.env':
        `${avalanche}\nA200=xxxxxxxxxx\nR=\${S}\nS=\${R}\nSELF=\${SELF}\nREDIS_HOST=h\nREDIS_USERNAME=\${A198}\n` +
        'REDIS_PASSWORD=${A0}\n',
    });
    expect(targets[0]?.credentials.username).toHaveLength(40);
    expect((targets[0]?.credentials.password ?? '').length).toBeLessThan(20 * 1024 * 1024);
  });

  test('relative paths begin in the folder', async () => {
    writeFileSync(join(folder, 'secret'), 'of-a-file\n');
    const { targets } = await read({ '.env': 'REDIS_HOST=h\nREDIS_PASSWORD_FILE=./secret\n' });
    expect(targets[0]?.credentials.password).toBe('of-a-file');
  });

  test('what cannot be read is reported; a folder of that name is no file', async () => {
    mkdirSync(join(folder, '.env.local'));
    writeFileSync(join(folder, '.env'), 'REDIS_URL=redis://h'.padEnd(1024 * 1024 + 1));
    const told = { targets: [], unreadable: [{ place: { file: '.env' }, why: 'it cannot be read' }] };
    expect(await read({})).toEqual(told);
    if (process.getuid?.() === 0) return;
    writeFileSync(join(folder, '.env'), 'REDIS_URL=redis://h');
    chmodSync(join(folder, '.env'), 0);
    expect(await read({})).toEqual(told);
  });
});

test.each([
  [
    'the only file, for a Redis on its own machine',
    { 'conf/production.env': 'REDIS_URL=redis://127.0.0.1:6379\n' },
    null,
  ],
  [
    'the only file, for a Redis elsewhere',
    { 'conf/production.env': 'REDIS_URL=redis://cache.example.com\n' },
    'production',
  ],
  [
    'another file beside it',
    { '.env': 'PORT=80\n', 'conf/production.env': 'REDIS_URL=redis://127.0.0.1\n' },
    'production',
  ],
  ['another environment', { '.env.staging': 'REDIS_URL=redis://127.0.0.1:6379\n' }, 'staging'],
])("production's env file: %s", (_, texts, variant) => {
  const { targets } = projectModel(filesOf(texts), [dotenvReader]);
  expect(targets.map((each) => each.variant)).toEqual([variant]);
});

test('the env file of an environment that compose gives to a container says nothing of the host', () => {
  const files = { '.env.production': 'REDIS_HOST=redis\n', '.env.development': 'REDIS_HOST=127.0.0.1\n' };
  const consumers = (compose: Record<string, string>) =>
    projectModel(filesOf({ ...files, ...compose }), [dotenvReader, composeReader]).targets.flatMap((each) =>
      each.consumers.map(({ name }) => name),
    );
  const service = 'services: { app: { image: "app:1", env_file: .env.production } }\n';
  expect(consumers({})).toContain('the application (production)');
  expect(consumers({ 'compose.production.yaml': service })).toEqual([
    'app in compose.production.yaml',
    'the application (development)',
  ]);
});

test.each(['- REDIS_HOST', '- REDIS_HOST=${REDIS_HOST}', 'REDIS_HOST:'])(
  'an env file from which compose takes `%s` is for compose alone',
  (line) => {
    const files = filesOf({
      'compose.yaml': `services:\n  app:\n    image: shop:1\n    environment:\n      ${line}\n  redis:\n    image: redis:7.2\n`,
      '.env': 'REDIS_HOST=redis\n',
    });
    const { targets } = projectModel(files, [composeReader, dotenvReader]);
    expect(targets.map(({ consumers }) => consumers.map(({ name }) => name))).toEqual([['app in compose.yaml']]);
  },
);

test('settings that are mounted into a container are those of its program', async () => {
  const files = filesOf({
    'compose.yaml':
      'services:\n  authelia:\n    image: authelia/authelia:4\n    volumes: ["./config:/config"]\n' +
      '  cache:\n    image: redis:7.2\n',
    'config/configuration.yml': 'session:\n  redis:\n    host: cache\n    port: 6379\n',
  });
  const { targets } = projectModel(files, await readersFor(files.paths));
  expect(targets.map(({ server, consumers }) => [server?.name, ...consumers.map(({ name }) => name)])).toEqual([
    ['cache', 'authelia in compose.yaml'],
  ]);
});
