import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { filesOf } from '../files.fixture.ts';
import type { Reader } from '../reading.ts';
import { projectModel } from './model.ts';
import { readersFor } from './readers.ts';

const home = join(import.meta.dirname, '..');
const modules = await Promise.all(globSync('*/index.ts', { cwd: home }).map((file) => import(join(home, file))));
const readers: Reader[] = modules.flatMap(Object.values<Reader>).filter((each) => typeof each.detect === 'function');

/** Patterns spell these with optional letters or several dots, so they aren't words of the source. */
const spelledEndings = 'yml yaml mjs cjs mts cts jsx tsx ex clj yml.erb yaml.gotmpl tf.json tofu.json tfvars.json';
const spelledPaths = [
  ...['.circleci/config.yml', '.github/workflows/ci.yml', '.gitlab-ci.yml', '.travis.yml', 'compose.yaml'],
  ...['app.json', 'appsettings.json', 'composer.json', 'package.json', 'fly.toml', 'application.properties'],
  ...['pom.xml', 'build.gradle', 'build.gradle.kts', 'php.ini', 'public/.user.ini', 'makefile', 'justfile'],
];

/** Every word in the readers' source as a name and as an ending, so that a reader's new ending is tried by itself. */
function listCandidates(): string[] {
  const sources = globSync('*/*.ts', { cwd: home, exclude: ['**/*.test.ts'] });
  const words = new Set(sources.flatMap((file) => readFileSync(join(home, file), 'utf8').match(/\w+/g) ?? []));
  const endings = [...words, ...spelledEndings.split(' ')].flatMap((ending) => [ending, ending.toUpperCase()]);
  return [...new Set([...spelledPaths, ...words, ...endings.map((ending) => `config/redis.${ending}`)])];
}

const candidates = listCandidates();

test.each(readers)('the $id reader is loaded for each file that it accepts', async (reader) => {
  const accepted = candidates.filter((path) => reader.detect(path));
  const missed: string[] = [];
  for (const path of accepted) if (!(await readersFor([path])).includes(reader)) missed.push(path);
  expect(accepted).not.toEqual([]);
  expect(missed).toEqual([]);
});

test.each([
  ['src/main/scala/Shop.scala', 'import redis.clients.jedis.Jedis\nobject Shop { val a = new Jedis("cache", 6380) }\n'],
  ['app.json', '{ "redis": { "host": "cache", "port": 6380 } }'],
  ['config/default.jsonc', '{ "redis": { "host": "cache", "port": 6380 } } // for everybody'],
])('a project with only %s has a target', async (path, text) => {
  const files = filesOf({ [path]: text });
  const { targets } = projectModel(files, await readersFor(files.paths));
  expect(targets.map(({ target }) => target.fact.name)).toEqual(['redis://cache:6380']);
});
