import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { projectFolder, startServer, World } from '../../../../../testbed/index.ts';
import { runCommand } from '../../run.ts';

test('a file counts as the server reads it', async () => {
  await using world = new World();
  const server = await startServer(world);
  await server.stop('SIGKILL');
  const included = `${server.configFile}.local`;
  writeFileSync(included, 'hz 30\n');
  const limit = 'pubsub 64mb 8mb 60';
  const lines = ['hz 20', `include ${included}`, 'notify-keyspace-events Ex', `client-output-buffer-limit ${limit}`];
  appendFileSync(server.configFile, `${lines.join('\n')}\n`);
  await server.start();
  const folder = projectFolder(world, { '.env': `REDIS_URL=redis://127.0.0.1:${server.port}\n` });
  const config = (...words: string[]) => runCommand(world, ['config', ...words], { folder });
  expect(await config('drift')).toMatchObject({ status: 0 });
  expect((await config('apply', `client-output-buffer-limit=${limit}`, '--yes')).stdout).toContain('Nothing to do');
  expect(await config('apply', 'hz=40', '--yes')).toMatchObject({
    status: 1,
    stdout: expect.stringContaining('the included file'),
  });
});

/** What `config apply` prints if a process with this name has the port of the service `cache`. No engine answers. */
async function appliedAt(name: string): Promise<string> {
  await using world = new World();
  // Like the service, it has no file.
  const start = `ln -s "$(command -v "$0")" ${world.folder}/${name} && exec ${world.folder}/${name} - <"$1"`;
  const { port } = await startServer(world, { through: ['sh', '-c', start] });
  const compose =
    'x-base: &base\n  command: redis-server --appendonly yes\n' +
    `services:\n  cache:\n    <<: *base\n    image: redis:7\n    ports: ["${port}:6379"]\n`;
  const folder = projectFolder(world, { '.env': `REDIS_URL=redis://127.0.0.1:${port}\n`, 'compose.yaml': compose });
  const { stdout } = await runCommand(world, ['config', 'apply', 'hz=40', '--yes'], { folder });
  expect(readFileSync(join(folder, 'compose.yaml'), 'utf8')).toBe(compose);
  return stdout;
}

test('without an engine, nothing shows which service answers, so its edit is only printed', async () => {
  expect(await appliedAt('docker-proxy')).toMatch(/is the service cache.*\+ --hz 40/s);
});

test("a server that runs on the host isn't taken for the service that would publish its port", async () => {
  const printed = await appliedAt('redis-server');
  expect(printed).toContain('has no configuration file');
  expect(printed).not.toContain('cache');
});
