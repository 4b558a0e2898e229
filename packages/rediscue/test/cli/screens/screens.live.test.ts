import { spawnSync } from 'node:child_process';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { can, capabilities, serverBinary, World } from '../../../../../testbed/index.ts';
import { Laptop } from './laptop.ts';
import { steady } from './steady.ts';

const has = (text: string) => spawnSync(serverBinary, ['--version'], { encoding: 'utf8' }).stdout?.includes(text);
if (!can('namespaces')) console.warn(`skipped: ${capabilities.namespaces.how}`);

interface Options {
  /** Typed at its first question, or when it shows `cue`. Default: Ctrl-C. */
  keys?: string;
  cue?: string;
  /** Changes the laptop first. */
  given?: () => unknown;
  /** It is a list that may be longer than a terminal. */
  isLong?: boolean;
}

const yes = 'y\r';

/** The screens show what this version of Redis says. */
describe.skipIf(!can('namespaces') || !has(' v=7.0.'))('on a terminal with 80 columns and 24 lines', () => {
  const world = new World('rediscue-screens-');
  let laptop: Laptop;
  beforeAll(async () => {
    laptop = await Laptop.start(world);
  });
  afterAll(() => world.end());

  const screen = (name: string, call: string, { keys = '\x03', cue, given, isLong = false }: Options = {}) =>
    test(`${name}: rediscue ${call}`, async () => {
      await given?.();
      const { status, text } = await laptop.type(call.match(/[^\s']+|'[^']*'/g)?.map(unquoted) ?? [], keys, cue);
      const lines = [`$ rediscue ${call}`.trim(), ...steady(text).trimEnd().split('\n'), `[exit code ${status}]`];
      await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot(`./${name}.txt`);
      // The prompt that follows takes a line, too.
      const rows = lines.slice(1, -1).reduce((sum, line) => sum + Math.max(1, Math.ceil(line.length / 80)), 1);
      if (!isLong) expect(rows).toBeLessThanOrEqual(24);
    });
  const env = (text: string) => () => laptop.write('.env', `${text}\n`);

  screen('overview', '');
  screen('unknown-command', 'diagnoes');
  screen('unknown-option', 'backup create --stroe /srv/saved');
  screen('diagnose-no-url', 'diagnose');
  screen('diagnose-nothing-running', 'diagnose', { given: env('REDIS_URL=redis://127.0.0.1:6379') });
  screen('diagnose-wrong-port', 'diagnose', { given: () => laptop.server(6400) });
  screen('diagnose-fix', 'diagnose --fix', { keys: yes });
  screen('diagnose-healthy', 'diagnose');
  screen('diagnose-no-password', 'diagnose', {
    given: async () => {
      await laptop.server(6401, '--requirepass', 'correct-horse');
      laptop.write('.env', 'REDIS_URL=redis://127.0.0.1:6401\n');
    },
  });
  screen('diagnose-wrong-password', 'diagnose', { given: env('REDIS_URL=redis://:battery@127.0.0.1:6401') });
  screen('diagnose-unknown-name', 'diagnose', { given: env('REDIS_URL=redis://cache:6379') });
  screen('diagnose-several', 'diagnose', {
    given: env('REDIS_URL=redis://127.0.0.1:6400\nQUEUE_REDIS_URL=redis://127.0.0.1:6401'),
  });
  screen('diagnose-memory-full', 'diagnose', {
    given: async () => {
      await laptop.server(6402, '--maxmemory', '4mb');
      laptop.redis(6402, '-r', '100', 'EVAL', session, '0');
      // How many writes were refused, and how long ago, differs from run to run.
      laptop.redis(6402, 'CONFIG', 'RESETSTAT');
      laptop.write('.env', 'REDIS_URL=redis://127.0.0.1:6402\n');
    },
  });
  screen('explain', 'explain memory/full-noeviction');
  screen('explain-error', 'explain Error: connect ECONNREFUSED 10.0.0.7:6379');
  screen('watch', 'watch --once');
  screen('alerts', 'alerts');
  screen('incidents', 'incidents');
  screen('pause', "pause --for 20m --reason 'upgrade to 8.2'");
  screen('run-list', 'run', { isLong: true });
  screen('run-plan', 'run raise-memory-limit --set to=64MiB --dry-run');
  screen('run-done', 'run raise-memory-limit --set to=64MiB', { keys: yes });
  screen('undo', 'undo', { keys: yes });
  screen('history', 'history');

  screen('keys', 'keys', {
    given: () => {
      laptop.write('.env', 'REDIS_URL=redis://127.0.0.1:6400\n');
      laptop.redis(6400, 'EVAL', shop, '0');
    },
  });
  screen('keys-expire-plan', "keys expire 'cache:page:*' --in 1d --dry-run");
  screen('keys-delete', "keys delete 'cache:page:*'", { keys: yes });
  screen('backup-create', 'backup create --store /srv/saved');
  screen('backup-verify', 'backup verify latest --store /srv/saved');
  screen('backup-list', 'backup list --store /srv/saved');
  screen('backup-restore', 'backup restore latest --store /srv/saved --to redis://127.0.0.1:6402');
  screen('backup-prune', 'backup prune --store /srv/saved');

  screen('audit', 'audit', { given: () => laptop.write('compose.yaml', `${web}${worker}${cache}`) });
  screen('audit-fix', 'audit --fix', {
    keys: yes,
    given: () => laptop.write('compose.yaml', `services:${worker}${cache}`),
  });
  screen('init', 'init', { given: () => laptop.run('rm', '-f', 'compose.yaml') });

  screen('up', 'up -d', { given: () => laptop.run('rm', '-f', 'rediscue.yaml', '.env') });
  screen('status', 'status');
  screen('connect', 'connect node');
  screen('exec', 'exec -- node app.js', { given: () => laptop.write('app.js', app) });
  screen('failover', 'failover', { keys: yes });
  screen('logs', 'logs supervisor -n 3');
  screen('down', 'down');
  screen('diagnose-stopped-stack', 'diagnose');

  screen('config-plan', 'config plan maxmemory=64mb maxmemory-policy=allkeys-lru', {
    given: async () => {
      laptop.write('../cache.conf', 'port 6410\ndaemonize yes\ndir /srv\nmaxmemory 32mb\n');
      laptop.run(serverBinary, '/srv/cache.conf');
      await laptop.server(6411, '--replicaof', '127.0.0.1 6410');
      laptop.write('.env', 'REDIS_URL=redis://127.0.0.1:6410\n');
    },
  });
  screen('config-apply', 'config apply maxmemory=64mb maxmemory-policy=allkeys-lru', { keys: yes });
  screen('config-undo', 'undo', { keys: yes });
  screen('config-drift', 'config drift', {
    given: () => laptop.redis(6410, 'CONFIG', 'SET', 'maxmemory', '48mb'),
  });
});

const session = "return redis.call('SET', 'session:' .. redis.call('DBSIZE'), string.rep('x', 50000))";
/** In each prefix, one key is the biggest. */
const shop = `for i = 1, 2000 do redis.call('SET', 'cache:page:' .. i, string.rep('x', i == 7 and 3000 or 1000)) end
for i = 1, 500 do redis.call('SET', 'session:' .. i, string.rep('x', i == 7 and 300 or 100), 'EX', 3600) end
for i = 1, 300 do redis.call('HSET', 'user:' .. i, 'name', string.rep('x', i == 7 and 60 or 5)) end`;
const web = `services:
  web:
    image: node:24
    environment:
      REDIS_URL: redis://localhost:6379`;
const worker = `
  worker:
    image: node:24
    environment:
      REDIS_URL: redis://cach:6379`;
const cache = `
  cache:
    image: redis:8
    restart: unless-stopped
    healthcheck:
      test: redis-cli -e ping | grep -qx PONG
`;
const app = 'console.log(process.env.REDIS_URL?.replace(/:[^:]*@/, ":***@"));';
const unquoted = (word: string) => word.replace(/^'(.*)'$/, '$1');
