import { afterAll, beforeAll, expect, test } from 'vitest';
import { projectFolder, startCluster, World } from '../../../../testbed/index.ts';
import { runCommand } from '../run.ts';

const servers = new World();
let env: string;
beforeAll(async () => {
  env = `REDIS_URL=redis://127.0.0.1:${(await startCluster(servers)).nodes[1]?.port}\n`;
});
afterAll(() => servers.end());

const nodeRedis = (call: string) => ({
  'app.js': `const redis = require('redis');\nconst url = process.env.REDIS_URL;\nredis.${call};\n`,
});
const python = (name: string) => ({
  'app.py': `import os, redis\nr = redis.${name}.from_url(os.environ["REDIS_URL"])\n`,
});

const go = `package main
import (
  "os"
  "github.com/redis/go-redis/v9"
)
func main() {
  o, _ := redis.ParseURL(os.Getenv("REDIS_URL"))
  redis.NewClusterClient(&redis.ClusterOptions{Addrs: []string{o.Addr}})
}
`;

test.each<[string, Record<string, string>, boolean]>([
  ['no app', {}, false],
  ['createCluster', nodeRedis('createCluster({ rootNodes: [{ url }] })'), false],
  ['RedisCluster', python('RedisCluster'), false],
  ['a URL that Go takes apart', { 'main.go': go, 'go.mod': 'module shop\n' }, false],
  ['createClient', nodeRedis('createClient({ url })'), true],
  ['Redis', python('Redis'), true],
  ['a log with MOVED', { 'app.log': 'ReplyError: MOVED 3999 127.0.0.1:6381\n' }, true],
])('a cluster that is named by redis://, with %s', async (_, files, isFault) => {
  await using world = new World();
  const folder = projectFolder(world, { '.env': env, ...files });
  const log = 'app.log' in files ? ['--log', 'app.log'] : [];
  const { status, stdout } = await runCommand(world, ['diagnose', '--json', ...log], { folder });
  const codes = (JSON.parse(stdout) as { rootCauses: { code: string }[] }).rootCauses.map(({ code }) => code);
  expect([codes.includes('cluster/client-not-cluster-aware'), status]).toEqual([isFault, isFault ? 1 : 0]);
});

test('that node may be a replica', async () => {
  await using world = new World();
  const { nodes } = await startCluster(world, { primaries: 1, replicas: 1 });
  const { stdout } = await runCommand(world, ['diagnose', `redis://127.0.0.1:${nodes[1]?.port}`]);
  expect(stdout).toContain('Redis is working');
});
