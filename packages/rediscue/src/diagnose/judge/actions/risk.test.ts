import { expect, test } from 'vitest';
import type { ServerAddress, Step } from './action.ts';
import { needsOf } from './needs.ts';
import { type Effect, riskOf } from './risk.ts';

const server: ServerAddress = { host: 'h', port: 1, path: null, tls: null, user: null, password: 'none', pod: null };
const command = (text: string): Step => ({ do: 'command', server, words: text.split(' ') });
const run = (text: string): Step => ({ do: 'run', argv: text.split(' ') });
const request = (method: 'GET' | 'PUT', ...body: string[]): Step => ({
  do: 'request',
  method,
  url: 'https://api.example',
  login: [],
  body,
});

test.each<[Step, Effect]>([
  [command('INFO replication'), 'none'],
  [command('ACL SETUSER app +get'), 'safe'],
  [command('ACL SETUSER app +client|kill'), 'safe'],
  [command('ACL SETUSER app +@all'), 'disruptive'],
  [command('ACL SETUSER app ~*'), 'disruptive'],
  [command('ACL SETUSER app off'), 'disruptive'],
  [command('CONFIG SET maxmemory 1gb'), 'safe'],
  [command('CONFIG SET maxmemory 1gb maxmemory-policy allkeys-lru'), 'destructive'],
  [command('config set requirepass'), 'disruptive'],
  [command('REPLICAOF NO ONE'), 'disruptive'],
  [command('REPLICAOF 10.0.0.1 6379'), 'destructive'],
  [command('SHUTDOWN NOSAVE'), 'destructive'],
  [command('FLUSHALL'), 'destructive'],
  [command('SOMETHING NEW'), 'destructive'],
  [command('MEMORY USAGE cart'), 'none'],
  [command('MEMORY'), 'destructive'],
  [command('SHUTDOWN'), 'disruptive'],
  [command('SENTINEL SET main quorum 2'), 'safe'],
  [command('SENTINEL SET main notification-script /x'), 'disruptive'],
  [command('--cluster create a:1 b:1'), 'disruptive'],
  [command('--cluster fix a:1'), 'destructive'],
  [run('rediscue alerts'), 'none'],
  [run('rediscue incidents report 3f9a01c2'), 'none'],
  [run('docker compose up -d redis'), 'safe'],
  [run('docker compose down -v'), 'destructive'],
  [run('systemctl restart redis'), 'disruptive'],
  [run('redis-check-aof appendonly.aof'), 'none'],
  [run('redis-check-aof --fix appendonly.aof'), 'destructive'],
  [run('rm -rf data'), 'destructive'],
  [run('upstash redis get --db-id 1'), 'none'],
  [run('upstash redis change-plan --db-id 1 --plan payg'), 'disruptive'],
  [run('upstash redis enable-eviction --db-id 1'), 'destructive'],
  [request('GET'), 'none'],
  [request('PUT', '{"datasetSizeInGb":2}'), 'disruptive'],
  [request('PUT', '{"dataEvictionPolicy":"noeviction"}'), 'disruptive'],
  [request('PUT', '{"dataEvictionPolicy":"allkeys-lru"}'), 'destructive'],
  [{ ...run('cat /proc/mounts'), into: [['tee', '/etc/fstab']] } as Step, 'destructive'],
])('%j: %s', (step, effect) => {
  expect(riskOf({ steps: [step] })).toBe(effect);
});

test('a container that starts again because its file was changed is interrupted', () => {
  const edit: Step = { do: 'edit', place: { file: 'compose.yaml', line: 3 } };
  expect(riskOf({ steps: [edit, run('docker compose up -d redis')] })).toBe('disruptive');
});

test('what holds no data can be cut off', () => {
  const cut = run('redis-check-aof --fix appendonly.aof');
  expect(riskOf({ steps: [cut] })).toBe('destructive');
  expect(riskOf({ steps: [cut], keepsData: true })).toBe('disruptive');
});

test('what a person has to do by hand needs an editor, but for what --fix changes', () => {
  const edit: Step = { do: 'edit', place: { file: '.env', line: 3 } };
  expect(needsOf({ steps: [] })).toEqual(['editor']);
  expect(needsOf({ steps: [edit] })).toEqual(['editor']);
  expect(needsOf({ steps: [edit], edits: [{ file: '.env', line: 3, find: 'a', replace: 'b' }] })).toEqual([]);
  expect(needsOf({ steps: [run('sysctl -w vm.overcommit_memory=1')] })).toEqual(['root']);
  expect(needsOf({ steps: [run('mv /var/lib/redis/dump.rdb /var/lib/redis/dump.rdb.old')] })).toEqual(['root']);
  expect(needsOf({ steps: [run('mv data/dump.rdb data/dump.rdb.old')] })).toEqual([]);
});
