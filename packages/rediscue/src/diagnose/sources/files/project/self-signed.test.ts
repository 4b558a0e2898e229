import { expect, test } from 'vitest';
import { adviceFor } from '../../clients/advice.ts';
import { filesOf } from '../files.fixture.ts';
import { projectModel } from './index.ts';
import { readersFor } from './readers.ts';

async function targetsOf(texts: Record<string, string>, environment: Record<string, string> = {}) {
  const files = filesOf(texts, environment);
  return projectModel(files, await readersFor(files.paths)).targets.filter(({ variant }) => variant === null);
}

const Procfile = 'web: ./start\n';
const REDIS_URL = 'rediss://:u8Zr2Kq0pLw5@ec2-192-0-2-1.compute-1.amazonaws.com:18940';
const url = 'os.environ.get("REDIS_URL", "redis://")';
const broker = `import os, ssl\nCELERY_BROKER_URL = ${url}\n`;
const cache = (backend: string) => `${broker}CACHES = {"default": {"BACKEND": "${backend}", "LOCATION": ${url}, @}}`;

test.each([
  ['django', 'settings.py', cache('django.core.cache.backends.redis.RedisCache')],
  ['django-redis', 'settings.py', cache('django_redis.cache.RedisCache')],
  ['redis-py', 'app.py', `import os, redis\nredis.from_url(${url}, @)`],
  ['ioredis', 'app.js', "const Redis = require('ioredis');\nnew Redis(process.env.REDIS_URL, { @ });"],
  ['bull', 'app.js', "const Queue = require('bull');\nnew Queue('a', process.env.REDIS_URL, { @ });"],
  ['node-redis', 'app.js', "const redis = require('redis');\nredis.createClient({ url: process.env.REDIS_URL, @ });"],
  ['redis-rb', 'app.rb', "require 'redis'\nRedis.new(url: ENV['REDIS_URL'], @)"],
  ['sidekiq', 'app.rb', "Sidekiq.configure_server do |config|\n  config.redis = { url: ENV['REDIS_URL'], @ }\nend"],
  ['celery', 'settings.py', `${broker}CELERY_RESULT_BACKEND = ${url}\n@`],
])('%s on Heroku has one target, and checks its certificate until it has the option', async (library, file, code) => {
  const withOption = (option = '') => targetsOf({ Procfile, [file]: code.replace('@', option) }, { REDIS_URL });
  const before = await withOption();
  expect(before.map(({ target }) => target.tls?.insecure)).toEqual([false]);
  expect(before[0]?.consumers[0]?.selfSigned?.clients).toMatchObject([{ library }]);
  const after = await withOption(
    library === 'celery'
      ? 'CELERY_REDIS_BACKEND_USE_SSL = {"ssl_cert_reqs": ssl.CERT_NONE}'
      : adviceFor(library, file)?.unchecked,
  );
  expect(after.map(({ target }) => target.tls?.insecure)).toEqual([true]);
});

test.each([
  ["const Redlock = require('redlock');\nnew Redlock([client], {});", 'ioredis'],
  ["const { Queue } = require('bullmq');\nnew Queue('a', { connection: client });", 'bullmq'],
])('a connection is listed once, whatever is handed its client: %j', async (user, library) => {
  const code = `const Redis = require('ioredis');\nconst client = new Redis(process.env.REDIS_URL);\n${user}`;
  const [only] = await targetsOf({ Procfile, 'app.js': code }, { REDIS_URL });
  expect(only?.consumers[0]?.selfSigned?.clients).toMatchObject([{ library }]);
});

test("Celery's broker checks the certificate if it is configured to", async () => {
  const code = `${broker}CELERY_BROKER_USE_SSL = {"ssl_cert_reqs": ssl.CERT_REQUIRED}`;
  expect((await targetsOf({ 'settings.py': code }, { REDIS_URL }))[0]?.target.tls?.insecure).toBe(false);
});

test.each([
  [{}, { REDIS_URL }],
  [{ Procfile }, { REDIS_URL: 'rediss://cache.example.com:6380', DYNO: 'web.1' }],
])("another operator's Redis keeps its check: %o", async (texts, environment) => {
  const [only] = await targetsOf(texts, environment);
  expect(only?.consumers[0]).not.toHaveProperty('selfSigned');
});

test("without options, Celery's broker works on Heroku", async () => {
  expect((await targetsOf({ Procfile, 'settings.py': broker }, { REDIS_URL }))[0]?.target.tls?.insecure).toBe(true);
});

test("the option in Rails' cable.yml counts beside another client", async () => {
  const cable = (option: string) =>
    `development:\n  adapter: async\nproduction:\n  adapter: redis\n  url: <%= ENV["REDIS_URL"] %>\n  ${option}\n`;
  const [yaml, ruby] = ['config/cable.yml', 'config/initializers/sidekiq.rb'];
  const options = `url: ENV['REDIS_URL'], ${adviceFor('sidekiq', ruby)?.unchecked}`;
  const isUnchecked = async (option = '') => {
    const sidekiq = `Sidekiq.configure_server { |config| config.redis = { ${options} } }`;
    const all = await targetsOf({ Procfile, [yaml]: cable(option), [ruby]: sidekiq }, { REDIS_URL });
    return all.map(({ target }) => target.tls?.insecure);
  };
  expect(await isUnchecked()).toEqual([false]);
  expect(await isUnchecked(adviceFor('actioncable', yaml)?.unchecked)).toEqual([true]);
});
