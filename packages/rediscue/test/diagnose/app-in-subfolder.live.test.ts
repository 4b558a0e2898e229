import { expect, test } from 'vitest';
import { freePort, projectFolder, startServer, World } from '../../../../testbed/index.ts';
import { runCommand } from '../run.ts';

/** The folder `streaming` has no env file. Its client takes the address, the password, and these options. */
async function diagnose(options: string) {
  await using world = new World();
  const [password, admin] = [world.secret(), world.secret()];
  const server = await startServer(world, { config: { requirepass: admin }, login: { password: admin } });
  await server.call('ACL', 'SETUSER', 'shop', 'on', `>${password}`, '~*', '&*', '+@all');
  const folder = projectFolder(world, {
    '.env.production': `REDIS_HOST=127.0.0.1\nREDIS_PORT=${server.port}\nREDIS_USER=shop\nREDIS_PASSWORD=${password}\n`,
    Gemfile: "gem 'sidekiq'\n",
    'streaming/package.json': '{"dependencies":{"ioredis":"5"}}',
    'streaming/redis.js':
      "import { Redis } from 'ioredis';\nconst { env } = process;\n" +
      `new Redis({ host: env.REDIS_HOST || '127.0.0.1', port: env.REDIS_PORT || 6379, ${options}\n` +
      '  password: env.REDIS_PASSWORD });\n',
  });
  const environment = { DOCKER_HOST: 'unix:///nonexistent', NODE_ENV: 'production' };
  const { status, stdout } = await runCommand(world, ['diagnose'], { folder, environment });
  return { status, text: stdout.replace(/\s+/g, ' ') };
}

test('an app in a subfolder gets the env file of its mode from the folder above', async () => {
  const { status, text } = await diagnose('username: env.REDIS_USER,');
  expect(status, text).toBe(0);
});

test('a client without the user name is named, and not the password that works for another', async () => {
  const { status, text } = await diagnose('');
  expect(status, text).toBe(1);
  expect(text).toContain('The client in streaming/redis.js:3 sends no user name');
  expect(text).toContain('right for user shop (REDIS_USER in .env.production:3)');
});

test.each(['web.env', '.env.production'])("it doesn't get a container's %s", async (file) => {
  await using world = new World();
  const [server, port] = [await startServer(world), await freePort()];
  const fallback = `redis://127.0.0.1:${port}`;
  const folder = projectFolder(world, {
    'compose.yaml': `services:\n  web:\n    image: shop:1\n    network_mode: host\n    env_file: ${file}\n`,
    [file]: `REDIS_URL=redis://127.0.0.1:${server.port}\n`,
    'worker/package.json': '{"dependencies":{"ioredis":"5"}}',
    'worker/index.js': `const Redis = require('ioredis');\nnew Redis(process.env.REDIS_URL || '${fallback}');\n`,
  });
  const environment = { DOCKER_HOST: 'unix:///nonexistent' };
  const { status, stdout } = await runCommand(world, ['diagnose'], { folder, environment });
  expect([status, stdout]).toEqual([1, expect.stringContaining(`127.0.0.1:${port}`)]);
});

test('it gets the file that has the name of its folder', async () => {
  await using world = new World();
  const [server, port] = [await startServer(world), await freePort()];
  const folder = projectFolder(world, {
    'worker.env': `REDIS_URL=redis://127.0.0.1:${server.port}\n`,
    'apps/worker/package.json': '{"dependencies":{"ioredis":"5"}}',
    'apps/worker/index.js': `new (require('ioredis'))(process.env.REDIS_URL || 'redis://127.0.0.1:${port}');\n`,
  });
  const { status, stdout } = await runCommand(world, ['diagnose'], { folder });
  expect(status, stdout).toBe(0);
});
