import { expect, test } from 'vitest';
import { filesOf } from '../files.fixture.ts';
import { golangReader } from './index.ts';

test.each([
  [
    'map[string]string{"server": "cache:6379", "password": os.Getenv("SECRET")}',
    ['URL redis://cache:6379', 'PASSWORD SECRET'],
  ],
  ['map[string]string{\n"server": os.Getenv("REDIS_ADDR"),\n"pool": "3",\n}', ['URL REDIS_ADDR']],
  ['options', []],
])('settings in a map: %s', (options, expected) => {
  const code = `package a\nimport (\n"os"\n"github.com/jrallison/go-workers"\n)\n// Redis\nfunc a() { workers.Configure(${options}) }`;
  const { uses = [] } = golangReader.read(['a.go'], filesOf({ 'a.go': code }));
  expect(
    uses.map(({ means, variable, fallback }) => `${means.replace('REDIS_QUEUE_', '')} ${variable ?? fallback}`),
  ).toEqual(expected);
});
