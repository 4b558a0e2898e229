import { expect, test } from 'vitest';
import { filesOf } from './files.fixture.ts';
import { linesWith } from './find-address.ts';

const found = (address: string, texts: Record<string, string>): string[] =>
  linesWith(address, filesOf(texts)).map(({ place }) => `${place.file}:${place.line}`);

test('a line with the whole address comes before one with its port', () => {
  const texts = {
    'a.yml': 'port: 6388\n',
    'db/seed.sql': "-- 6388\ninsert into s values ('redis://localhost:6388');\n",
  };
  expect(found('127.0.0.1:6388', texts)).toEqual(['db/seed.sql:2', 'a.yml:1']);
});

test('templates, documents, logs, tests and comments are not where an app gets its address', () => {
  const line = 'redis://cache.internal:6379\n';
  const texts = { '.env.example': line, 'README.md': line, 'app.log': line, 'test/a.js': line, 'a.py': `# ${line}` };
  expect(found('cache.internal:6379', texts)).toEqual([]);
  const documents = ['lib/client/README', 'lib/client/README.markdown', 'CHANGES', 'guide.adoc', 'README.rdoc'];
  expect(found('cache.internal:6379', Object.fromEntries(documents.map((name) => [name, line])))).toEqual([]);
});

test("the default address is found in a fallback, and not in another server's localhost", () => {
  const texts = {
    '.env': 'DB_HOST=localhost\nREDIS_URL=redis://localhost:6391\nID=163790\n',
    'a.js': "const host = process.env.REDIS_HOST || 'localhost';\n",
    'b.rb': 'ENV.fetch("CACHE_URL", "redis://localhost")\n',
  };
  expect(found('127.0.0.1:6379', texts)).toEqual(['b.rb:1', 'a.js:1']);
});

test('a host that is an ordinary word counts only where a host is expected', () => {
  const texts = { 'a.py': 'import redis\nredis.Redis(host="redis")\n', 'package.json': '{"redis": "4"}' };
  expect(found('redis:6379', texts)).toEqual(['a.py:2']);
});

test('a part of a longer name is not the name', () => {
  expect(found('cache.internal', { '.env': 'A=old-cache.internal\nB=cache.internal.example\n' })).toEqual([]);
});

test('a line with the same host and another port is another address', () => {
  const texts = {
    '.env': 'REDIS_URL=redis://redis:6391\n',
    'a.yml': 'port: 6388\n',
    'store.yml': 'host: redis\nport: 6388\n',
  };
  expect(found('redis:6388', texts)).toEqual(['store.yml:1', 'store.yml:2']);
});
