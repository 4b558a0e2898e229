import { describe, expect, test } from 'vitest';
import { dotenvReader } from '../dotenv/index.ts';
import { filesOf } from '../files.fixture.ts';
import { projectModel } from './model.ts';

const model = (texts: Record<string, string>, environment: Record<string, string> = {}) =>
  projectModel(filesOf(texts, environment), [dotenvReader]).targets;
/** The target of a program that is started by hand. */
const host = (texts: Record<string, string>, environment?: Record<string, string>) =>
  model(texts, environment).find(({ variant }) => variant === null)?.target.fact.addresses[0]?.host;

const inFolder = (...names: string[]) =>
  Object.fromEntries(names.map((name) => [name, `REDIS_URL=redis://${name.replace(/^\.env\.?/, '') || 'base'}\n`]));
const packages = (...names: string[]) => ({
  'package.json': JSON.stringify({ dependencies: Object.fromEntries(names.map((name) => [name, '1'])) }),
});
const all = ['.env', '.env.local', '.env.development', '.env.production'];

describe('the env file that counts', () => {
  test.each([
    ['dotenv', packages('dotenv', 'ioredis'), 'base'],
    ['NestJS', packages('@nestjs/config', 'bullmq'), 'base'],
    ['dotenv that is given another file', { ...packages('dotenv'), 'a.js': "config({ path: '.env.local' })" }, 'local'],
    ['a script that gives it', { 'package.json': '{"dependencies":{"dotenv":"1"},"scripts":{"dev":"dotenv -e .env.local -- tsx"}}' }, 'local'],
    ['Next.js', packages('next', 'dotenv', 'redis'), 'local'],
    ['SvelteKit', packages('@sveltejs/kit', 'vite'), 'development'],
    ['dotenv-flow', packages('dotenv-flow'), 'local'],
    ['Python', { 'requirements.txt': 'redis\npython-dotenv\n' }, 'base'],
    ['pydantic', { 'pyproject.toml': '[project]\ndependencies = ["redis", "pydantic-settings>=2"]' }, 'base'],
    ['Django beside a frontend', { 'requirements.txt': 'django-environ\nredis\n', ...packages('vite', 'dotenv') }, 'base'],
    ['Laravel', { 'composer.json': '{"require":{"laravel/framework":"^12"}}', ...packages('vite') }, 'base'],
    ['Rails', { Gemfile: "gem 'rails'\ngem 'redis'\ngem 'dotenv-rails'\n" }, 'local'],
    ['Go', { 'go.mod': 'require github.com/joho/godotenv v1.5.1\n' }, 'base'],
    ['a program that nothing names', {}, 'local'],
  ])('for %s', (_, manifest, expected) => {
    expect(host({ ...inFolder(...all), ...manifest })).toBe(expected);
  }); // biome-ignore format: a table to read

  test('is that of development for `next dev`, Vite, Symfony and Rails', () => {
    const files = inFolder('.env', '.env.development', '.env.production');
    expect(host({ ...files, ...packages('next') })).toBe('development');
    expect(host({ ...files, ...packages('next') }, { NODE_ENV: 'production' })).toBe('production');
    expect(host({ ...files, Gemfile: "gem 'dotenv-rails'" })).toBe('development');
    const symfony = { 'composer.json': '{"require":{"symfony/framework-bundle":"^7"}}' };
    expect(host({ ...inFolder('.env', '.env.local', '.env.dev'), ...symfony })).toBe('dev');
    const staging = { ...inFolder('.env.local', '.env.dev', '.env.staging'), '.env': 'APP_ENV=staging' };
    expect(host({ ...staging, ...symfony })).toBe('staging');
  });

  test('is not `.env.local` in tests', () => {
    const files = inFolder('.env', '.env.local');
    const symfony = { 'composer.json': '{"require":{"symfony/framework-bundle":"^7"}}' };
    expect(host({ ...files, ...symfony })).toBe('local');
    expect(host({ ...files, ...symfony }, { APP_ENV: 'test' })).toBe('base');
    expect(host({ ...files, ...packages('next') }, { NODE_ENV: 'test' })).toBe('base');
  });

  test('is one alone for Laravel', () => {
    const laravel = { 'composer.json': '{"require":{"laravel/framework":"^12"}}' };
    const files = { '.env': 'REDIS_HOST=base\nREDIS_PORT=1\n', '.env.production': 'REDIS_HOST=production\n' };
    const [target] = model({ ...files, ...laravel }, { APP_ENV: 'production' });
    expect(target?.target.fact.addresses).toEqual([{ host: 'production', port: 6379 }]);
  });

  test('is `.env.local` where there is no other', () => {
    expect(host({ ...inFolder('.env.local'), ...packages('dotenv') })).toBe('local');
  });
});

describe('a value that its program reads differently', () => {
  const told = (line: string, manifest: Record<string, string>) =>
    model({ '.env': `REDIS_HOST=h\n${line}\n`, ...manifest }).flatMap(({ target }) =>
      target.fact.problems.map(({ kind, part, reason, corrected, place }) => [
        kind,
        part,
        reason,
        corrected,
        place?.line,
      ]),
    );
  const next = packages('next');
  const node = packages('dotenv');
  const rails = { Gemfile: "gem 'dotenv-rails'" };
  const environ = { 'requirements.txt': 'django-environ' };

  test.each([
    ['REDIS_PASSWORD=Xk#29', node, 'dotenv ends the value at `#`', 'in single quotes'],
    ["REDIS_PASSWORD=Xk#2'9", node, 'dotenv ends the value at `#`', 'in double quotes'],
    ['REDIS_PASSWORD="Xk#29"', environ, 'django-environ ends the value at `#`', 'in single quotes'],
    ['REDIS_PASSWORD="Xk\\\\29"', node, 'dotenv keeps each backslash in double quotes', 'without quotes'],
    ['REDIS_PASSWORD="Xk\\29"', rails, 'dotenv-rails leaves out the backslash in double quotes', 'without quotes'],
    ["REDIS_PASSWORD='Xk$word'", next, 'Next.js takes what follows `$` for a variable, which is not set', 'with `\\$` for `$`'],
    ['REDIS_PASSWORD=Xk$word', rails, 'dotenv-rails takes what follows `$` for a variable, which is not set', 'in single quotes'],
  ])('%s', (line, manifest, reason, instead) => {
    expect(told(line, manifest)).toEqual([['altered-value', 'password', reason, instead, 2]]);
  }); // biome-ignore format: a table to read

  test.each([
    ["REDIS_PASSWORD='Xk#29'", node],
    ['REDIS_URL=redis://h:6379/0#cache', node],
    ['REDIS_PASSWORD=Xk29 # the old one', node],
    ['REDIS_PASSWORD=Xk$word', node],
    ['REDIS_PASSWORD=Xk\\$word', next],
    ['REDIS_PASSWORD=Xk#29', { 'requirements.txt': 'python-dotenv' }],
    ['REDIS_PASSWORD=Xk#29', { 'composer.json': '{"require":{"symfony/dotenv":"^7"}}' }],
    ['REDIS_PASSWORD=Xk#29', {}],
    ['REDIS_PASSWORD=Xk#29', { 'requirements.txt': 'redis\npython-dotenv', ...packages('ioredis', 'dotenv') }],
  ])('%s is read as it is written', (line, manifest) => {
    expect(told(line, manifest)).toEqual([]);
  });

  test('a URL with `#` in its password is torn, however its file is read', () => {
    const [problem] = told('REDIS_URL=redis://:p#w@h:6379/0', node);
    expect(problem?.slice(0, 3)).toEqual(['invalid-url', 'password', expect.stringContaining('%23')]);
  });
});

describe('a file that is called after the application', () => {
  const base = { 'app.py': 'import os\n' };
  test.each([
    ['is the one that counts', { 'env/shop.env': 'REDIS_HOST=127.0.0.1\n' }, '127.0.0.1'],
    ['is for a container if its host is one', { 'shop.env': 'REDIS_HOST=redis\n' }, undefined],
    ['is not meant if it is for an environment', { 'shop-prod.env': 'REDIS_HOST=10.0.0.8\n' }, undefined],
    ['is one of several', { 'shop.env': 'REDIS_HOST=10.0.0.8\n', 'board.env': 'REDIS_HOST=10.0.0.9\n' }, undefined],
    ['is weaker than .env', { '.env': 'REDIS_HOST=10.0.0.7\n', 'shop.env': 'REDIS_HOST=10.0.0.8\n' }, '10.0.0.7'],
  ])('%s', (_, texts, expected) => {
    expect(host({ ...base, ...texts })).toBe(expected);
  });
});
