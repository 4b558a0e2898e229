import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { can, namespace, nodeProject, startServer, World } from '../../../../testbed/index.ts';
import { rediscue } from '../run.ts';

const use = "await redis.incr('hits');\nprocess.exit();\n";
const imitatedDotenv = {
  'package.json': '{ "exports": { ".": "./main.cjs", "./config": "./config.cjs" } }',
  'main.cjs':
    "exports.config = () => process.env.REDIS_URL = require('fs').readFileSync('.env', 'utf8').slice(10).trim();",
  'config.cjs': "require('./main.cjs').config();",
};
const settings = (port: number, password: string) => ({
  '.env': `REDIS_URL=redis://:${password}@127.0.0.1:${port}\n`,
  'package.json': '{ "type": "module", "dependencies": { "ioredis": "5", "dotenv": "17" } }',
});

// These apps connect to port 6379, where this machine may have a Redis.
test.skipIf(!can('namespaces')).each([
  {
    mistake: 'an option that ioredis ignores',
    files: {
      'app.js':
        "import 'dotenv/config';\nimport Redis from 'ioredis';\n" +
        `const redis = new Redis({ url: process.env.REDIS_URL });\nredis.on('error', () => process.exit(1));\n${use}`,
    },
    says: "ioredis doesn't read `url` (app.js:3).",
    fixed: 'new Redis(process.env.REDIS_URL);',
  },
  {
    mistake: 'a module that connects, and crashes, before dotenv runs',
    files: {
      'app.js': `import dotenv from 'dotenv';\nimport { redis } from './cache.js';\ndotenv.config();\n${use}`,
      // As after `rediscue init`.
      'rediscue.yaml': 'targets:\n  redis: { urlEnv: REDIS_URL }\n',
      'cache.js':
        "import Redis from 'ioredis';\n" +
        'export const redis = new Redis(process.env.REDIS_URL, { retryStrategy: null });\nawait redis.ping();\n',
    },
    says: 'cache.js:2 reads REDIS_URL before app.js runs dotenv.',
    fixed: "import 'dotenv/config';",
  },
])('$mistake is named and fixed', async ({ files, says, fixed }) => {
  await using world = new World();
  const { exec: through, inside } = namespace(world);
  const password = world.secret();
  const config = { bind: `127.0.0.1 ${inside}`, requirepass: password };
  const server = await startServer(world, { through, host: inside, config, login: { password } });
  const folder = nodeProject(world, { ...settings(server.port, password), ...files } as Record<string, string>);
  const dotenv = join(folder, '../node_modules/dotenv');
  mkdirSync(dotenv, { recursive: true });
  for (const [name, text] of Object.entries(imitatedDotenv)) writeFileSync(join(dotenv, name), text);
  const diagnose = (...flags: string[]) =>
    rediscue(world, ['diagnose', '--budget', '60s', ...flags, '--', process.execPath, 'app.js'], { folder, through });
  expect((await rediscue(world, ['diagnose', '--budget', '60s'], { folder, through })).stdout).not.toContain('1 of 2');
  expect((await diagnose('--json')).stdout).toContain(says);
  expect(await diagnose('--fix', '--yes')).toMatchObject({ status: 0 });
  expect(readFileSync(join(folder, 'app.js'), 'utf8')).toContain(fixed);
  expect(await server.call('EXISTS', 'hits')).toBe(1);
});
