import { expect, test } from 'vitest';
import { filesOf } from '../files.fixture.ts';
import { projectModel } from './index.ts';
import { readersFor } from './readers.ts';

async function targetsOf(texts: Record<string, string>, environment: Record<string, string> = {}) {
  const files = filesOf(texts, environment);
  return projectModel(files, await readersFor(files.paths)).targets.filter(({ variant }) => variant === null);
}

const app = (options: string) => ({
  Gemfile: "gem 'figaro'\ngem 'redis'\n",
  'config/application.yml':
    'defaults: &all\n  REDIS_URL: redis://a:7000\n  REDIS_PASSWORD: u8Zr2Kq0pLw5\ndevelopment:\n  <<: *all\n' +
    'production:\n  REDIS_URL: redis://b:7000\n',
  'config/initializers/redis.rb': `Redis.new(url: ENV['REDIS_URL']${options})\n`,
});

test("a password that no code reads isn't added to the URL", async () => {
  expect(await targetsOf(app(''))).toMatchObject([
    {
      target: { fact: { name: 'redis://a:7000', sources: [{ name: 'REDIS_URL', place: { line: 2 } }] } },
      consumers: [{ unread: [{ name: 'REDIS_PASSWORD' }] }],
    },
  ]);
});

test.each(["ENV['REDIS_PASSWORD']", 'Figaro.env.redis_password'])('%s reads the password', async (code) => {
  const targets = await targetsOf(app(`, password: ${code}`));
  expect(targets.map(({ target }) => target.credentials.password)).toEqual(['u8Zr2Kq0pLw5']);
});

test.each([
  [{}, 'redis://a:7000'],
  [{ RAILS_ENV: 'production' }, 'redis://b:7000'],
])('with %o, the processes of a Procfile use %s too', async (environment, name) => {
  const targets = await targetsOf({ ...app(" || 'redis://localhost'"), Procfile: 'web: rails s\n' }, environment);
  expect(targets.map(({ target }) => target.fact.name)).toEqual([name]);
});
