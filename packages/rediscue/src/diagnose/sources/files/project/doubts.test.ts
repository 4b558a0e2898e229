import { describe, expect, test } from 'vitest';
import { auditOf } from '../../../judge/found-in-files.fixture.ts';
import { withDevelopment } from '../../../targets/project/model.ts';
import { filesOf } from '../files.fixture.ts';
import { projectModel, readersFor } from './index.ts';

type Texts = Record<string, string>;

/** `severity basis code` of what is said about the connection. */
const faultsIn = async (texts: Texts): Promise<string[]> =>
  (await auditOf(texts)).rootCauses
    .filter(({ code }) => /^(?:config|app|tls)\//.test(code))
    .map(({ severity, basis, code }) => `${severity} ${basis} ${code}`);

async function modelOf(texts: Texts, environment = {}) {
  const files = filesOf(texts, environment);
  return withDevelopment(projectModel(files, await readersFor(files.paths)), files);
}

const redis = '  redis:\n    image: redis:8.2\n';
const node = (code: string, environment = ''): Texts => ({
  'package.json': '{"dependencies":{"ioredis":"5"}}',
  Dockerfile: 'FROM node:22\nCOPY . /app\n',
  'app.js': `import Redis from 'ioredis';\nconst { env } = process;\n${code}\n`,
  'compose.yaml': `services:\n  web:\n    build: .\n    environment: [${environment}]\n${redis}`,
});

describe('a condition', () => {
  const client = "  new Redis(env.REDIS_URL ?? 'redis://localhost:6379');\n";
  test.each([
    ["if (env.USE_CACHE === 'true') {", '', 'warning'],
    ["if (env.USE_CACHE === 'true') {", 'USE_CACHE=false', 'warning'],
    ["if (env.USE_CACHE === 'true') {", 'USE_CACHE=true', 'critical'],
    ["if (env.NODE_ENV !== 'test') {", '', 'critical'],
    ['if (!globalThis.cache) {', '', 'critical'],
    ['function start() {', '', 'critical'],
  ])('%s with [%s] leaves a default %s', async (opening, environment, severity) => {
    expect(await faultsIn(node(`${opening}\n${client}}`, environment))).toEqual([
      `${severity} inferred config/localhost-in-container`,
    ]);
  });

  test('puts no doubt on an address that somebody has set', async () => {
    expect(await faultsIn(node(`if (env.USE_CACHE) {\n${client}}`, 'REDIS_URL=redis://localhost:6379'))).toEqual([
      'critical seen config/localhost-in-container',
    ]);
  });

  test.each([
    ['false', 'condition'],
    ['true', undefined],
  ])('of a second Redis, whose switch is %s by default', async (fallback, kind) => {
    const { targets } = await modelOf({
      'main.go':
        'package main\n\ntype Settings struct {\n\tUrl string `envconfig:"REDIS_URL" default:"127.0.0.1:6379"`\n' +
        `\tBurst bool \`envconfig:"REDIS_BURST" default:"${fallback}"\`\n` +
        '\tBurstUrl string `envconfig:"REDIS_BURST_URL" default:"127.0.0.1:6380"`\n}\n',
    });
    expect(targets.map(({ consumers }) => consumers[0]?.doubt?.kind)).toEqual([undefined, kind]);
  });

  test('around a variable that one of two services lacks', async () => {
    const project = (body: string) => ({
      Dockerfile: 'FROM python:3.12\nCOPY . /app\n',
      'config/cache.py': `import os\nimport redis\n\ndef cache():\n${body}`,
      'compose.yaml':
        'services:\n  web:\n    build: .\n    environment: [REDIS_URL=redis://redis:6379]\n' +
        `  worker:\n    build: .\n${redis}`,
    });
    const read = 'return redis.from_url(os.environ["REDIS_URL"])\n';
    expect(await faultsIn(project(`    ${read}`))).toEqual(['critical inferred config/unset-variable']);
    expect(await faultsIn(project(`    if "REDIS_URL" in os.environ:\n        ${read}`))).toEqual([
      'warning inferred config/unset-variable',
    ]);
  });
});

test.each([
  ["...(env.REDIS_TLS_DISABLED === 'true' ? {} : { tls: {} })", 'REDIS_TLS_DISABLED=true', false],
  ["tls: env.PLAIN === 'true' ? undefined : {}", 'PLAIN=true', false],
  ["...(env.PLAIN === 'false' ? { tls: {} } : {})", 'PLAIN=true', false],
  ["...(env.REDIS_TLS === 'true' ? { tls: {} } : {})", 'REDIS_TLS=true', true],
  ["tls: env.REDIS_TLS === 'true' ? {} : undefined", 'REDIS_TLS=true', true],
  ["...(env.REDIS_TLS === 'false' ? {} : { tls: {} })", 'REDIS_TLS=true', true],
])('`%s` with %s uses TLS: %s', async (option, variable, usesTls) => {
  const faults = await faultsIn(
    node(`new Redis({ host: env.REDIS_HOST, ${option} });`, `REDIS_HOST=redis, ${variable}`),
  );
  expect(faults.some((fault) => fault.endsWith('tls/server-is-plaintext'))).toBe(usesTls);
});

test('0 as the default of a port means that none is given', async () => {
  const flag = 'package main\n\nimport "flag"\n\nvar port = flag.Int("redis-port", 0, "overrides the port")\n';
  expect(await faultsIn({ 'main.go': flag })).toEqual([]);
  const code = 'new Redis({ host: env.REDIS_HOST, port: env.REDIS_PORT ?? 0 });';
  expect(await faultsIn(node(code, 'REDIS_HOST=redis'))).toEqual([]);
  expect(await faultsIn(node(code, 'REDIS_HOST=redis, REDIS_PORT=0'))).toContain('critical seen config/invalid-url');
});

describe('built-in defaults', () => {
  const crate = {
    'crates/settings/Cargo.toml': '[package]\nname = "settings"\n',
    'crates/settings/Shop.toml': '[database]\nredis = "redis://redis/"\n',
    'crates/settings/src/lib.rs': 'const DEFAULTS: &str = include_str!("../Shop.toml");\n',
    'compose.yml': `services:\n${redis}    ports: ["127.0.0.1:6379:6379"]\n`,
  };

  test('give way to a file of the same name above them', async () => {
    const project = { ...crate, 'Shop.toml': '[database]\nredis = "redis://127.0.0.1:6379/"\n' };
    expect(await faultsIn(project)).toEqual([]);
    expect((await modelOf(project)).targets.map(({ target }) => target.fact.addresses[0]?.host)).toEqual(['127.0.0.1']);
  });

  test('are no error by themselves, unlike ordinary settings', async () => {
    expect(await faultsIn(crate)).toEqual(['warning inferred config/service-name-outside-network']);
    expect(await faultsIn({ ...crate, 'crates/settings/src/lib.rs': '' })).toEqual([
      'critical seen config/service-name-outside-network',
    ]);
  });
});

test.each([
  ['FROM cypress/browsers:22.12.0', []],
  ['FROM node:22', []],
  ['FROM node:22\nRUN apt-get install -y python3', ['critical inferred config/localhost-in-container']],
  ['FROM registry.example/base:3', ['critical inferred config/localhost-in-container']],
])('Python code in an image that begins with %j', async (from, faults) => {
  expect(
    await faultsIn({
      'cache.py': 'import os\nimport redis\n\nredis.from_url(os.environ.get("REDIS_URL", "redis://localhost:6379"))\n',
      Dockerfile: `${from}\nCOPY . /app\n`,
      'compose.yaml': `services:\n  browser:\n    build: .\n${redis}`,
    }),
  ).toEqual(faults);
});

test.each([
  ['class Finder {}', 'warning inferred'],
  [
    '//@SpringBootApplication\n//class Finder {\n//  public static void main(String[] args) {}\n//}',
    'warning inferred',
  ],
  ['@SpringBootApplication\nclass Finder {}', 'critical seen'],
])('a module with %j and old keys is %s', async (code, fault) => {
  expect(
    await faultsIn({
      'pom.xml':
        '<project><parent><groupId>org.springframework.boot</groupId>' +
        '<artifactId>spring-boot-starter-parent</artifactId><version>3.4.1</version></parent></project>',
      'search/pom.xml': '<project><artifactId>spring-boot-starter-data-redis</artifactId></project>',
      'search/src/main/java/Finder.java': code,
      'search/src/main/resources/application.yml': 'spring:\n  redis:\n    host: 192.0.2.10\n',
      'start/pom.xml': '<project></project>',
      'start/src/main/java/Shop.java': '@SpringBootApplication\nclass Shop {}\n',
    }),
  ).toEqual([`${fault} app/wrong-variable`]);
});

describe('the setup for development', () => {
  const clone = {
    '.env.development': 'REDIS_URL=redis://127.0.0.1:6380\n',
    '.env.production': 'REDIS_URL=redis://cache.example:6379\n',
  };
  const liveIn = async (texts: Texts, environment = {}) =>
    (await modelOf(texts, environment)).targets.flatMap(({ variant, target }) => (variant ? [] : target.fact.name));

  test('is checked in a fresh clone, and production is not', async () => {
    expect(await liveIn(clone)).toEqual(['redis://127.0.0.1:6380']);
  });

  test('gives way to an env file, and to an environment that was named', async () => {
    expect(await liveIn({ ...clone, '.env': 'REDIS_URL=redis://127.0.0.1:7000\n' })).toEqual([
      'redis://127.0.0.1:7000',
    ]);
    expect(await liveIn(clone, { APP_ENV: 'staging' })).toEqual([]);
  });
});

test.each([
  ['APP_REDIS_URL=redis://redis:6379', 'warning'],
  ['FLASK_REDIS_URL=redis://redis:6379', 'warning'],
  ['OTHER_REDIS_URL=redis://redis:6379', 'critical'],
  ['APP_REDIS_URL=redis://localhost:6379', 'critical'],
])('%s leaves a setting in code %s', async (environment, severity) => {
  const faults = await faultsIn({
    'compose.yaml': `services:\n  web:\n    build: .\n    environment: [${environment}]\n${redis}`,
    'app.py': "import redis\nREDIS_URL = 'redis://localhost:6379'\nload('APP_')\nredis.from_url(REDIS_URL)\n",
  });
  expect(faults).toEqual([`${severity} inferred config/localhost-in-container`]);
});
