import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { projectFolder, startServer, World } from '../../../../testbed/index.ts';
import type { Report } from '../../src/diagnose/report/contract.ts';
import { rediscue } from '../run.ts';

const password = 'Tq7wXn4Hs8Rb2Kd6';
const cache = 'bootstrap/cache/config.php';
const database = `<?php return ['connections' => [], 'redis' => ['default' => [
  'url' => env('REDIS_URL'), 'host' => env('REDIS_HOST', '127.0.0.1'),
  'port' => env('REDIS_PORT', 6379), 'password' => env('REDIS_PASSWORD'),
], 'cache' => [
  'host' => env('REDIS_HOST', '127.0.0.1'), 'port' => env('REDIS_PORT', 6379),
  'password' => env('REDIS_PASSWORD'), 'database' => env('REDIS_CACHE_DB', 1),
]]];`;

/** A Laravel app with the password in these places. */
async function laravel(world: World, places: readonly string[], more: Record<string, string> = {}) {
  const login = { config: { requirepass: password }, login: { password } };
  const { port } = await startServer(world, places.includes('server') ? login : {});
  const folder = projectFolder(world, {
    'composer.json': '{ "require": { "laravel/framework": "^11.0" } }',
    'config/database.php': database,
    artisan: `rm ${cache}`,
    '.env': `CACHE_STORE=redis\nREDIS_HOST=127.0.0.1\nREDIS_PORT=${port}\nREDIS_PASSWORD=${places.includes('env') ? password : 'null'}\n`,
    [cache]: `<?php return array (
  'database' =>
  array (
    'redis' =>
    array (
      'default' =>
      array (
        'url' => NULL,
        'host' => '127.0.0.1',
        'port' => '${port}',
        'password' => ${places.includes('cache') ? `'${password}'` : 'NULL'},
      ),
    ),
  ),
);`,
    ...more,
  });
  return { folder, run: (...words: string[]) => rediscue(world, words, { folder }) };
}

test.each([
  [['server', 'env'], 1, ['critical']],
  [['env'], 0, ['warning']],
  [['server', 'env', 'cache'], 0, []],
  [['server', 'cache'], 0, ['warning']],
  [['cache'], 1, ['warning']],
  [[], 0, []],
])('diagnose, with the password in %j', async (places, exit, severities) => {
  await using world = new World();
  const { status, stdout } = await (await laravel(world, places)).run('diagnose', '--json', '--budget', '60s');
  const found = (JSON.parse(stdout) as Report).findings.filter(({ code }) => code === 'config/change-not-applied');
  expect([status, found.map(({ severity }) => severity)]).toEqual([exit, severities]);
  expect(JSON.stringify(found)).not.toContain('destructive');
  expect(stdout).not.toContain(password);
});

test.each([
  ['set-app-password', ['env']],
  ['set-app-password', []],
  ['rotate-passwords', ['server', 'env', 'cache']],
  ['remove-old-passwords', ['server', 'cache']],
  ['remove-app-password', ['env', 'cache']],
])('%s refuses, with the password in %j', async (runbook, places) => {
  await using world = new World();
  const { status, stderr } = await (await laravel(world, places)).run('run', runbook, '--yes');
  expect(stderr).toContain('config:clear');
  expect(status).not.toBe(0);
});

test('a server gets the password that is cached', async () => {
  await using world = new World();
  const { run } = await laravel(world, ['env', 'cache']);
  expect(await run('run', 'set-app-password', '--yes')).toMatchObject({ status: 0 });
});

test('a password changes if the restart renews the cache', async () => {
  await using world = new World();
  const more = { 'rediscue.yaml': 'app:\n  restart: sh artisan config:clear\n' };
  const { run, folder } = await laravel(world, ['server', 'env', 'cache'], more);
  const { status, stdout, stderr } = await run('run', 'set-app-password', '--yes');
  expect(status, stdout + stderr).toBe(0);
  expect(readFileSync(join(folder, '.env'), 'utf8')).not.toContain(password);
});

test("a first password replaces Laravel's null", async () => {
  await using world = new World();
  const { run, folder } = await laravel(world, []);
  rmSync(join(folder, cache));
  expect(await run('run', 'set-app-password', '--yes')).toMatchObject({ status: 0 });
  expect(readFileSync(join(folder, '.env'), 'utf8')).not.toContain('null');
});
