import { expect, test } from 'vitest';
import { filesOf } from '../files.fixture.ts';
import { projectModel, readersFor } from './index.ts';

/** What each program of the containers connects to, in the words of reports. */
async function connections(texts: Record<string, string>) {
  const files = filesOf(texts);
  const model = projectModel(files, await readersFor(files.paths));
  const of = model.targets.map(({ target: { fact } }) => fact.name);
  return { targets: of.toSorted(), objects: model.objects.map(({ kind, name }) => `${kind} ${name}`) };
}

const spring = {
  'pom.xml': '<artifactId>spring-boot-starter-data-redis</artifactId>',
  'src/main/resources/application.yml': 'spring.profiles.active: dev\n',
  'src/main/resources/application-dev.yml': 'spring.data.redis.host: 127.0.0.1\n',
  'src/main/resources/application-docker.yml': 'spring.data.redis.host: cache\n',
};
const java = (command: string) => `FROM eclipse-temurin:21\nCOPY . .\nENTRYPOINT ${command}\n`;

test.each([
  ['in the command', java('["java", "-Dspring.profiles.active=docker", "-jar", "shop.jar"]'), ''],
  ['in the line of a shell', java('["sh", "-c", "exec java -jar shop.jar --spring.profiles.active=docker"]'), ''],
  [
    'for the virtual machine',
    java('["java", "-jar", "shop.jar"]'),
    'JAVA_TOOL_OPTIONS: -Dspring.profiles.active=docker',
  ],
  ['as a variable', java('["java", "-jar", "shop.jar"]'), 'SPRING_PROFILES_ACTIVE: docker'],
])('the profile is named %s', async (_, dockerfile, variable) => {
  const environment = variable === '' ? '' : `    environment:\n      ${variable}\n`;
  const compose = `services:\n  app:\n    build: .\n${environment}  cache:\n    image: redis:7\n`;
  const { targets } = await connections({ ...spring, Dockerfile: dockerfile, 'compose.yml': compose });
  expect(targets).toEqual(['redis://cache:6379']);
});

test("a published image has the command of the project's Dockerfile that is called after it", async () => {
  const { targets } = await connections({
    ...spring,
    'docker/shop-api/Dockerfile': java('["java", "-jar", "shop.jar", "--spring.profiles.active=docker"]'),
    'compose.yml': 'services:\n  app:\n    image: ghcr.io/acme/shop-api\n  cache:\n    image: redis:7\n',
  });
  expect(targets).toEqual(['redis://cache:6379']);
});

const rails = { Gemfile: "gem 'sidekiq'\ngem 'anycable-rails'\n", 'config/application.rb': '' };
const stack = (variable: string) =>
  `services:\n  web:\n    build: .\n    environment:\n      ${variable}\n  cache:\n    image: redis:7\n`;

test.each([
  [
    'the gem config',
    'SETTINGS__REDIS__URL: redis://cache:6379/2',
    {
      'config/settings.yml': 'redis:\n  url: redis://localhost:6379\n',
      'config/initializers/config.rb':
        "Config.setup do |config|\n  config.use_env = true\n  config.env_prefix = 'SETTINGS'\n" +
        "  config.env_separator = '__'\nend\n",
    },
  ],
  [
    'AnyCable',
    'ANYCABLE_REDIS_URL: redis://cache:6379/2',
    { 'config/anycable.yml': 'production:\n  broadcast_adapter: redis\n' },
  ],
  [
    'AnyCable with an address of its own',
    'ANYCABLE_REDIS_URL: redis://cache:6379/2',
    { 'config/anycable.yml': 'production:\n  broadcast_adapter: redis\n  redis_url: redis://localhost:6379\n' },
  ],
  [
    'a class of variables',
    'JOBS_REDIS_URL: redis://cache:6379/2',
    {
      'config/initializers/sidekiq.rb':
        'Sidekiq.configure_server { |config| config.redis = { url: EnvConfig.JOBS_REDIS_URL } }\n',
      'app/jobs/mail_job.rb': 'class MailJob\n  include Sidekiq::Job\nend\n',
    },
  ],
])('a variable beats the settings of %s', async (_, variable, texts) => {
  const { targets } = await connections({ ...rails, ...texts, 'compose.yml': stack(variable) });
  expect(targets).toContain('redis://cache:6379/2');
  expect(targets).not.toContain('redis://localhost:6379');
});

test('settings of Resque are left over where another gem does the jobs', async () => {
  const { targets } = await connections({ ...rails, 'config/resque.yml': 'production: localhost:6379\n' });
  expect(targets).toEqual([]);
});

const python = (line: string) => ({ 'requirements.txt': 'redis\ncelery\nslowapi\n', 'app/settings.py': line });

test('an app without Sentinels keeps its host, though it could have some', async () => {
  const { targets } = await connections({
    'compose.yml': stack('REDIS_HOST: cache'),
    ...python(
      'from os import environ\nREDIS = {"caching": {"HOST": environ.get("REDIS_HOST", "localhost"), "PORT": 6379,\n' +
        '  "SENTINELS": [tuple(uri.split(":")) for uri in environ.get("REDIS_SENTINELS", "").split(" ")]}}\n',
    ),
  });
  expect(targets).toEqual(['redis://cache:6379']);
});

test.each([
  [
    'a rate limiter in memory',
    'import os\nfrom slowapi import Limiter\nLimiter(storage_uri=os.getenv("R_URL", "memory://"))\n',
  ],
  ['no results of tasks', 'import os\nCELERY_RESULT_BACKEND = os.environ.get("CELERY_RESULT_BACKEND", None)\n'],
])('no Redis is needed for %s', async (_, text) => {
  expect(await connections({ 'compose.yml': stack('DEBUG: "0"'), ...python(text) })).toMatchObject({
    targets: [],
    objects: expect.not.arrayContaining([expect.stringMatching(/^(?:unset-address|missing-variable)/)]),
  });
});

test('the port of a URL without a host is no server', async () => {
  const { targets } = await connections({
    'compose.yml': stack('DEBUG: "0"'),
    'package.json': '{"dependencies":{"ioredis":"5"}}',
    'app.js':
      "const Redis = require('ioredis');\nconst { REDIS_HOST: host, REDIS_PORT: port = '6379' } = process.env;\n" +
      'if (host) new Redis(`redis://${host}:${port}`);\n',
  });
  expect(targets).toEqual([]);
});

test('a variable that falls back to what a function makes is not missing', async () => {
  const { objects } = await connections({
    'compose.yml': stack('REDIS_URL: redis://cache:6379'),
    ...python(
      'import os\nfrom slowapi import Limiter\nfrom helpers import decoded\n' +
        'REDIS_URL = decoded(os.environ["REDIS_URL"])\n' +
        'Limiter(storage_uri=os.environ.get("LIMITS_URL", REDIS_URL))\n',
    ),
  });
  expect(objects.filter((each) => each.includes('LIMITS_URL'))).toEqual([]);
});

test('a module among many that the user chooses from connects to nothing by itself', async () => {
  const engine = ['app/engines/cache.py', 'import redis\nhost = "127.0.0.1"\nclient = redis.Redis(host=host)\n'];
  const others = Array.from({ length: 60 }, (_, index) => [`app/engines/e${index}.py`, '']);
  expect((await connections(Object.fromEntries([engine, ...others]))).targets).toEqual([]);
  expect((await connections(Object.fromEntries([engine]))).targets).toEqual(['redis://127.0.0.1:6379']);
  const ofApp = [engine, ...others].map(([file, text]) => [file?.replace('engines', 'utils'), text]);
  expect((await connections(Object.fromEntries(ofApp))).targets).toEqual(['redis://127.0.0.1:6379']);
});

test('an env file whose secrets are all to be filled in is a template, whatever its name', async () => {
  const text = 'REDIS_HOST=localhost\nREDIS_PASSWORD=<INSERT_REDIS_PASSWORD>\nJWT_SECRET=<INSERT_RANDOM_STRING>\n';
  expect((await connections({ '.env.dev': text })).targets).toEqual([]);
  expect((await connections({ '.env': text })).targets).toHaveLength(1);
});

test('an address that another compose file fills in is not an empty one', async () => {
  const { targets } = await connections({
    'compose.yml':
      'services:\n  setup:\n    image: shop:1\n    command: ["sh", "-c", "app set redis://$$CACHE"]\n' +
      '    environment:\n      CACHE: ${CACHE:-}\n',
  });
  expect(targets).toEqual([]);
});

test('settings for containers are for nobody on the host', async () => {
  const { targets } = await connections({
    'go.mod': 'module shop\nrequire github.com/redis/go-redis/v9 v9.0.0\n',
    'config.docker.yml': 'redis:\n  addr: redis:6379\n',
    'main.go':
      'package main\nimport ("github.com/redis/go-redis/v9"; "github.com/spf13/viper")\n' +
      'func main() { redis.NewClient(&redis.Options{Addr: viper.GetString("redis.addr")}) }\n',
  });
  expect(targets).toEqual([]);
});

test('env files in a mounted folder that is not committed may set the password', async () => {
  const texts = {
    'compose.yml':
      'services:\n  app:\n    build: .\n    environment:\n      REDIS_HOST: cache\n' +
      '    volumes: ["./config:/app/config"]\n' +
      '  cache:\n    image: redis:7\n    command: redis-server --requirepass u8Zr2Kq0pLw5\n',
    'package.json': '{"dependencies":{"ioredis":"5","dotenv":"16"}}',
  };
  const code = (path: string) =>
    `require('dotenv').config({ path: ${path} });\nnew (require('ioredis'))({ host: process.env.REDIS_HOST });\n`;
  const passwordOf = async (path: string) => {
    const files = filesOf({ ...texts, 'app.js': code(path) });
    const { targets } = projectModel(files, await readersFor(files.paths));
    return targets[0]?.consumers[0]?.server?.password;
  };
  expect(await passwordOf("'config/' + mode")).toBe('none-given');
  expect(await passwordOf('`config/${mode}.env`')).toBeNull();
});

test.each([
  ['redis://', 'redis://localhost:6379'],
  ['redis:///2', 'redis://localhost:6379/2'],
])('%s as the default in code is a server on this machine', async (url, target) => {
  const code = `import os, redis\nredis.Redis.from_url(os.environ.get('REDIS_URL') or '${url}')\n`;
  expect((await connections({ 'app.py': code })).targets).toEqual([target]);
});

test.each([
  ['config=docker', 'redis://cache:6379'],
  ['BUILT_BY=docker', 'redis://localhost:6379'],
])('with %s, a container for development uses %s', async (variable, target) => {
  const { targets } = await connections({
    'compose.dev.yml': stack('PORT: "80"'),
    Dockerfile: `FROM golang:1.24\nENV ${variable}\nCOPY . .\nCMD ["./shop"]\n`,
    'go.mod': 'module shop\nrequire github.com/redis/go-redis/v9 v9.7.0\n',
    'main.go': 'package main\n',
    'config/config-local.yml': 'redis:\n  addr: localhost:6379\n',
    'config/config-docker.yml': 'redis:\n  addr: cache:6379\n',
  });
  expect(targets.at(0)).toContain(target);
});
