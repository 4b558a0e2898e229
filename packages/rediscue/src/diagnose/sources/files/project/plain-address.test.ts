import { expect, test } from 'vitest';
import { filesOf } from '../files.fixture.ts';
import { projectModel } from './index.ts';
import { readersFor } from './readers.ts';

async function plainAddressIn(texts: Record<string, string>) {
  const files = filesOf(texts);
  const { targets } = projectModel(files, await readersFor(files.paths));
  expect(targets).toHaveLength(1);
  return targets[0]?.consumers[0]?.plainAddress;
}

const go = (options: string, more = '') => ({
  '.env': `REDIS_ADDR=localhost:6379\n${more}`,
  'go.mod': 'module shop',
  'main.go':
    'package main\nimport (\n"os"\n"github.com/redis/go-redis/v9"\n)\n' +
    `var cache = redis.NewClient(&redis.Options{Addr: os.Getenv("REDIS_ADDR")${options}})\n`,
});
const password = ', Password: os.Getenv("REDIS_PASSWORD")';

test('the password belongs into the setting of the same section', async () => {
  const other = '[database]\nPassword =\n[redis]\nHost = 127.0.0.1:6379\n';
  expect(await plainAddressIn({ 'conf/app.ini': `${other}Password =\n` })).toEqual({
    password: { name: 'Password', place: { file: 'conf/app.ini', line: 5 } },
    passesNone: null,
  });
  expect(await plainAddressIn({ 'conf/app.ini': `${other}[mail]\nPassword =\n` })).toEqual({
    password: null,
    passesNone: null,
  });
});

test('the variable that the code reads is named, with its line if it has one', async () => {
  expect((await plainAddressIn(go(password)))?.password).toEqual({ name: 'REDIS_PASSWORD', place: null });
  expect((await plainAddressIn(go(password, 'REDIS_PASSWORD=\n')))?.password?.place).toEqual({ file: '.env', line: 2 });
});

test('a client that passes no password is named', async () => {
  expect((await plainAddressIn(go('')))?.passesNone).toMatchObject({ file: 'main.go', line: 6 });
});

test.each([
  { '.env': 'REDIS_URL=redis://localhost:6379\n' },
  { 'appsettings.json': '{ "ConnectionStrings": {\n"Redis": "localhost:6379"\n} }' },
])('a URL and a connection string can hold a password: %j', async (files) => {
  expect(await plainAddressIn(files)).toBeUndefined();
});
