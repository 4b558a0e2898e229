import { expect, test } from 'vitest';
import { startImitation, World } from '../../../../testbed/index.ts';
import { runCommand } from '../run.ts';

async function at(world: World, service: Parameters<typeof startImitation>[1]) {
  const { url } = await startImitation(world, service);
  return async (...argv: string[]) => {
    const environment = { REDIS_URL: url, DOCKER_HOST: 'unix:///nonexistent' };
    const { stdout, stderr } = await runCommand(world, argv, { environment });
    return (stdout + stderr).replace(/\s+/g, ' ');
  };
}

test('at Upstash, settings and size are changed in its console', async () => {
  await using world = new World();
  const say = await at(world, 'upstash');
  expect(await say('config', 'plan', 'maxmemory-policy=allkeys-lru')).toContain('in the Upstash console');
  expect(await say('run', 'raise-memory-limit', '--dry-run')).toContain('Choose a larger size or plan');
  const report = await say('diagnose', '-v');
  expect(report).toContain('this is Upstash, which does not support it');
  expect(report).not.toContain('Use a user with');
});

test('at ElastiCache, users and settings are changed with the tools of AWS', async () => {
  await using world = new World();
  const say = await at(world, 'elasticache');
  expect(await say('acl', 'plan', 'app', '+get')).toContain('aws elasticache create-user');
  expect(await say('config', 'drift')).toContain("keeps its settings in the cache's parameter group");
});

test('at Redis Cloud, no configuration file is missed, and a setting that CONFIG shows can be changed', async () => {
  await using world = new World();
  const say = await at(world, 'redis-cloud');
  expect(await say('diagnose', '--json')).not.toContain('"code": "config/rewrite-impossible"');
  expect(await say('config', 'plan', 'slowlog-max-len=200')).toContain('A restart may undo this');
});
