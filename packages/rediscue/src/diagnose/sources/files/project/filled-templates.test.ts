import { expect, test } from 'vitest';
import { filesOf } from '../files.fixture.ts';
import { projectModel, readersFor } from './index.ts';

async function targetsOf(texts: Record<string, string>) {
  const files = filesOf(texts);
  return projectModel(files, await readersFor(files.paths)).targets.map(({ target: { fact }, variant }) => {
    const [source] = fact.sources;
    return `${fact.name} ${source?.place?.file}:${source?.place?.line} ${variant}`;
  });
}

const template = { '.env.example': 'A=b\nREDIS_URL=redis://:changeme@127.0.0.1:6379/2\n' };

test('a template of an env file says what the application uses once it is copied', async () => {
  expect(await targetsOf(template)).toEqual(['redis://:***@127.0.0.1:6379/2 .env.example:2 example']);
});

test('what has to be filled in is no fault', async () => {
  const files = filesOf({ '.env.dist': 'REDIS_URL=redis://:<password>@<host>:<port>\n' });
  const [target] = projectModel(files, await readersFor(files.paths)).targets;
  expect(target?.target.fact).toMatchObject({ problems: [], password: { placeholder: null } });
});

test('a template says nothing beside the real file, or where another one names the server', async () => {
  expect(await targetsOf({ ...template, '.env': 'A=b\n' })).toEqual([]);
  expect(await targetsOf({ ...template, 'api/.env': 'REDIS_URL=redis://cache\n' })).toEqual([
    'redis://cache:6379 api/.env:1 null',
  ]);
});

test("a template of settings counts where an image gets it, and it leads to the project's own server", async () => {
  const texts = {
    'compose.yaml': 'services:\n  web:\n    build: .\n  cache:\n    image: valkey/valkey:8\n',
    'settings.example.toml': '[redis]\naddress = "cache:6379"\n',
    'main.go':
      'package main\n\nimport "github.com/redis/go-redis/v9"\n\n' +
      'func main() { redis.NewClient(&redis.Options{Addr: store.MustString("redis.address")}) }\n',
  };
  const dockerfile = { Dockerfile: 'FROM golang:1.24\nCOPY . .\nCOPY settings.example.toml settings.toml\n' };
  expect(await targetsOf({ ...texts, ...dockerfile })).toEqual(['redis://cache:6379 settings.example.toml:2 example']);
  expect(await targetsOf(texts)).toEqual([]);
  const own = { 'settings.example.toml': '[redis]\naddress = "localhost:6379"\n' };
  expect(await targetsOf({ ...texts, ...dockerfile, ...own })).toEqual([]);
});
