import { describe, expect, test } from 'vitest';
import { filesOf } from '../files.fixture.ts';
import { readersFor } from '../project/index.ts';
import { readProject } from '../project/read-project.ts';

const saved = {
  'UTF-8': (text: string) => Buffer.from(text),
  'UTF-8 with a mark': (text: string) => Buffer.from(`\uFEFF${text}`),
  'UTF-16': (text: string) => Buffer.from(`\uFEFF${text}`, 'utf16le'),
  ANSI: (text: string) => Buffer.from(text, 'latin1'),
};

async function refusals(path: string, content: Buffer): Promise<string[]> {
  const files = filesOf({ [path]: content });
  const { problems } = readProject(files, await readersFor(files.paths));
  return problems.flatMap(({ place, refusal }) =>
    refusal ? [`${refusal.by}: ${refusal.fault}, line ${place.line}`] : [],
  );
}

const compose = 'services:\n  # für\n  cache:\n    image: redis:8\n';
const unit = '# für\n[Service]\nExecStart=/usr/bin/shop\nEnvironment=REDIS_URL=redis://cache\n';

describe('a program refuses its file for how it is saved', () => {
  test.each([
    ['compose.yaml', compose, { ANSI: 'Docker Compose: not-utf-8, line 2' }],
    ['.env', '# für\nREDIS_URL=redis://cache\n', { 'UTF-16': 'the application: utf-16, line 1' }],
    ['shop.service', unit, { 'UTF-16': 'systemd: utf-16, line 1' }],
    ['Procfile', 'web: REDIS_URL=redis://für node .\n', { 'UTF-16': 'the process manager: utf-16, line 1' }],
    ['Dockerfile', '# für\nFROM node\nENV REDIS_URL=redis://cache\n', { 'UTF-16': 'Docker: utf-16, line 1' }],
    [
      'shop/settings.py',
      '# für\nimport os, redis\ncache = redis.Redis.from_url(os.environ["REDIS_URL"])\n',
      { 'UTF-16': 'Python: utf-16, line 1', ANSI: 'Python: not-utf-8, line 1' },
    ],
    [
      'shop/legacy.py',
      '# coding: latin-1\n# für\nimport os, redis\ncache = redis.Redis.from_url(os.environ["REDIS_URL"])\n',
      { 'UTF-16': 'Python: utf-16, line 1' },
    ],
    [
      'shop/env.py',
      '# Redis für alle\nfrom dotenv import load_dotenv\nload_dotenv(".env")\n',
      { 'UTF-16': 'Python: utf-16, line 1', ANSI: 'Python: not-utf-8, line 1' },
    ],
    [
      'config/queue.php',
      "<?php // für\nreturn ['default' => env('QUEUE_CONNECTION', 'sync'), 'connections' => ['redis' => []]];\n",
      { 'UTF-16': 'PHP: utf-16, line 1' },
    ],
    [
      'k8s/cache.yaml',
      'apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: cache}\nspec:\n  template:\n    spec:\n' +
        '      # für\n      containers: [{name: cache, image: redis:8}]\n',
      {},
    ],
    [
      'src/main/resources/application.yml',
      '# für\nspring:\n  data:\n    redis:\n      host: cache\n',
      { ANSI: 'the application: not-utf-8, line 1' },
    ],
  ] as const)('%s', async (path, text, expected) => {
    for (const [name, save] of Object.entries(saved))
      expect(await refusals(path, save(text)), name).toEqual(
        Object.hasOwn(expected, name) ? [expected[name as keyof typeof expected]] : [],
      );
  });
});

describe('a byte order mark in an env file', () => {
  const files = (manifest: Record<string, string>, text: string) =>
    filesOf({ ...manifest, '.env': saved['UTF-8 with a mark'](text) });
  const hurt = async (manifest: Record<string, string>, text: string) => {
    const project = files(manifest, text);
    return readProject(project, await readersFor(project.paths)).problems.flatMap(
      ({ refusal }) => refusal?.fault ?? [],
    );
  };
  const url = 'REDIS_URL=redis://cache\n';

  test.each([
    ['node --env-file', { 'package.json': '{ "scripts": { "start": "node --env-file=.env ." } }' }],
    ['python-dotenv', { 'requirements.txt': 'redis\npython-dotenv\n' }],
    ['Symfony', { 'composer.json': '{ "require": { "symfony/dotenv": "^7" } }' }],
  ])('%s does not see the first variable', async (_, manifest) => {
    expect(await hurt(manifest, url)).toEqual(['byte-order-mark']);
  });

  test('is no fault where the program skips it, or where it hides nothing of Redis', async () => {
    const python = { 'requirements.txt': 'redis\npython-dotenv\n' };
    expect(await hurt({ 'package.json': '{ "dependencies": { "dotenv": "^17" } }' }, url)).toEqual([]);
    expect(await hurt({ Gemfile: "gem 'redis'\ngem 'dotenv'\n" }, url)).toEqual([]);
    expect(await hurt({}, url)).toEqual([]);
    expect(await hurt(python, `# settings\n${url}`)).toEqual([]);
    expect(await hurt(python, `DEBUG=1\n${url}`)).toEqual([]);
  });
});

test.each([
  ['package.json', '{"scripts": {"start": "REDIS_URL=redis://cache node ."}}'],
  ['config.json', '{"redis": {"host": "cache"}}'],
  ['application.properties', 'spring.data.redis.host=cache\n'],
  ['main.tf', 'resource "aws_elasticache_cluster" "cache" {\n  engine = "redis"\n}\n'],
  ['Procfile', 'web: REDIS_URL=redis://cache node .\n'],
  ['compose.yaml', compose],
  ['shop.service', unit],
])('%s means the same with a byte order mark', async (path, text) => {
  const readers = await readersFor([path]);
  const readSaved = (content: Buffer) => readProject(filesOf({ [path]: content }), readers);
  const plain = readSaved(saved['UTF-8'](text));
  expect([...plain.programs, ...plain.uses, ...plain.objects]).not.toEqual([]);
  expect(readSaved(saved['UTF-8 with a mark'](text))).toEqual(plain);
});

test('YAML in UTF-16 is read like any other', async () => {
  const files = filesOf({ 'compose.yaml': saved['UTF-16'](compose) });
  expect(readProject(files, await readersFor(files.paths)).programs).toMatchObject([{ name: 'cache' }]);
});
