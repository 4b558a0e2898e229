import { expect, test } from 'vitest';
import {
  asksOnlyIpv4,
  ipv4OnPlatforms,
  localhostOnPlatforms,
  selfSignedOnPlatforms,
} from '../../../judge/causes/declared/hosted.ts';
import { projectView } from '../../../judge/view.ts';
import { factsOfFiles } from '../../../targets/project/model.ts';
import { filesOf } from '../files.fixture.ts';

const projectOf = async (texts: Record<string, string>) => projectView(await factsOfFiles(filesOf(texts)));
const judges = {
  'own-machine': localhostOnPlatforms,
  'own-certificate': selfSignedOnPlatforms,
  'ipv4-only': ipv4OnPlatforms,
};

async function hosted(texts: Record<string, string>): Promise<string[]> {
  const project = await projectOf(texts);
  return Object.entries(judges).flatMap(([fault, judge]) =>
    judge(project).map(({ which }) => `${[which].flat()[0]}: ${fault}`),
  );
}

const javascript = (made: string) => ({
  'package.json': '{"dependencies":{"ioredis":"5.4.1"}}',
  'app.js': `const Redis = require('ioredis');\nmodule.exports = ${made};\n`,
});
const python = { 'app.py': 'import redis\nr = redis.Redis(host="localhost")\n' };
const go = {
  'main.go':
    'package main\n\nimport "github.com/redis/go-redis/v9"\n\nvar r = redis.NewClient(&redis.Options{Addr: "localhost:6379"})\n',
};
const blueprint = 'services:\n  - type: web\n    name: shop\n';
const addon = { 'app.json': '{"addons": ["heroku-redis:premium-0"]}' };
const railway = { '.env': 'REDIS_URL=redis://redis.railway.internal:6379\n' };
/** Without a lock file, the newest version is installed. */
const ranged = {
  ...javascript('new Redis(process.env.REDIS_URL)'),
  'package.json': '{"dependencies":{"ioredis":"^5.3.0"}}',
};

test.each<[string, Record<string, string>]>([
  ['Render: own-machine', { 'render.yaml': blueprint, ...javascript('new Redis()') }],
  ['Fly.io: own-machine', { 'fly.toml': 'app = "shop"\n', ...python }],
  ['Heroku and Dokku: own-machine', { Procfile: 'web: ./shop\n', ...go }],
  ['Heroku: own-certificate', { ...addon, ...javascript('new Redis(process.env.REDIS_URL)') }],
  ['Heroku: own-certificate', { ...addon, 'settings.py': 'import os\nCELERY_BROKER_URL = os.environ["REDIS_URL"]\n' }],
  ['Vercel: own-machine', { 'vercel.json': '{"functions": {}}', ...javascript('new Redis()') }],
  ['Railway: ipv4-only', { ...railway, ...javascript('new Redis(process.env.REDIS_URL)') }],
  ...[
    ['package-lock.json', '{"packages": {"node_modules/ioredis": {\n  "version": "5.4.1"}}}'],
    ['yarn.lock', 'ioredis@^5.3.0:\n  version "5.4.1"\n'],
    ['pnpm-lock.yaml', 'packages:\n  ioredis@5.4.1:\n    engines: {}\n'],
  ].map(([lock = '', text = '']): [string, Record<string, string>] => [
    'Railway: ipv4-only',
    { ...railway, ...ranged, [lock]: text },
  ]),
])('%s (%#)', async (found, files) => {
  expect(await hosted(files)).toEqual([found]);
});

test.each([
  [
    'an address that a variable may change',
    { 'render.yaml': blueprint, ...javascript("new Redis(process.env.REDIS_URL || 'redis://localhost')") },
  ],
  [
    'an image that starts a server, too',
    { 'fly.toml': '', Dockerfile: 'CMD redis-server & python app.py\n', ...python },
  ],
  ['processes of one machine', { Procfile: 'web: ./shop\nredis: redis-server\n', ...go }],
  ['the settings of another tool', { 'app.json': '{"expo": {}}', ...javascript('new Redis()') }],
  ['a script for developers', { 'fly.toml': '', 'scripts/seed.py': python['app.py'] }],
  [
    'a client that checks no certificate',
    { ...addon, ...javascript('new Redis(process.env.REDIS_URL, { tls: { rejectUnauthorized: false } })') },
  ],
  ['a client that takes any address', { ...railway, ...javascript('new Redis(process.env.REDIS_URL, { family: 0 })') }],
  ['a range with releases that take any address', { ...railway, ...ranged }],
  [
    'an installed release that takes any address',
    {
      ...railway,
      ...ranged,
      'yarn.lock': '"@types/ioredis@^4":\n  version "4.28.10"\n\nioredis@^5.3.0:\n  version "5.8.2"\n',
    },
  ],
  [
    'options in another file that switch the check off',
    {
      ...addon,
      ...javascript('new Redis(process.env.REDIS_URL, require("./options").redis)'),
      'options.js': 'module.exports = { redis: { tls: { rejectUnauthorized: false } } };\n',
    },
  ],
  [
    'a process that checks no certificate',
    {
      'app.json': '{"addons": ["heroku-redis"], "env": {"NODE_TLS_REJECT_UNAUTHORIZED": "0"}}',
      ...javascript('new Redis(process.env.REDIS_URL)'),
    },
  ],
  [
    'a client for development beside the one that a variable leads',
    {
      Procfile: 'web: gunicorn app\n',
      'app.py':
        'import os, redis\nif os.environ.get("DYNO"):\n    r = redis.from_url(os.environ["REDIS_URL"])\nelse:\n' +
        '    r = redis.Redis(host="localhost")\n',
    },
  ],
  ['pages on Vercel beside a server', { 'vercel.json': '{"rewrites": []}', ...javascript('new Redis()') }],
])('nothing is wrong with %s', async (_, files) => {
  expect(await hosted(files)).toEqual([]);
});

test('an old ioredis asks for IPv4, unless `family` says something else', async () => {
  const asks = async (made: string) =>
    (await projectOf(javascript(made))).objects('client-without-family').some(asksOnlyIpv4);
  expect(await asks('new Redis(process.env.REDIS_URL)')).toBe(true);
  expect(await asks('new Redis(process.env.REDIS_URL, { family: 0 })')).toBe(false);
});

test('an old ioredis that reads an unset variable is still compared with the other clients', async () => {
  const code = javascript('[\n  new Redis(process.env.REDIS_URL),\n  new Redis(process.env.QUEUE_REDIS_URL),\n]');
  const project = await projectOf({ ...code, '.env': 'REDIS_URL=redis://cache.example.com:6379\n' });
  expect(project.objects('client-apart').map(({ data }) => data.variable)).toEqual(['QUEUE_REDIS_URL']);
});
