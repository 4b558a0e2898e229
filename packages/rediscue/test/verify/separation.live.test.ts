import { expect, test } from 'vitest';
import { projectFolder, startServer, World } from '../../../../testbed/index.ts';
import { runCommand } from '../run.ts';

const url = 'REDIS_URL=redis://127.0.0.1:PORT';
const inYaml = (address: string) =>
  `targets:\n${['staging', 'production'].map((name) => `  ${name}: { url: "${address}", environment: ${name} }\n`).join('')}`;
const copied = { '.env.staging': url, '.env.production': url };
const named = { ...copied, '.env.staging': `${url}\nAPP_NAME=stage` };
const laravel = { 'config/database.php': "<?php return ['prefix' => env('REDIS_PREFIX', env('APP_NAME').'_')];" };

test.each<[string, Record<string, string>, string | undefined]>([
  ['a copied file', copied, 'failed'],
  ['another spelling', { '.env.staging': url, '.env.prod': 'REDIS_HOST=localhost\nREDIS_PORT=PORT' }, 'failed'],
  ['a copy with a short name', { '.env.staging': url, '.env.prod': url, '.env': url }, 'failed'],
  ['no file of its own', { '.env': url, '.env.production': url }, 'failed'],
  ['rediscue.yaml', { 'rediscue.yaml': inYaml('redis://127.0.0.1:PORT') }, 'failed'],
  ['another database', { ...copied, '.env.staging': `${url}/1` }, 'passed'],
  ['another prefix', { ...copied, '.env.staging': `${url}\nREDIS_PREFIX=staging:` }, 'passed'],
  ['another name', named, 'failed'],
  ["another name in Laravel's prefix", { ...named, ...laravel }, 'passed'],
  ['localhost with another password', { ...copied, '.env.production': url.replace('//', '//:Tq7wXn4H@') }, undefined],
  ['localhost in development', { '.env.development': url, '.env.production': url }, undefined],
  ['one variable for both', { 'rediscue.yaml': inYaml('${REDIS_URL}'), '.env': url }, undefined],
  ['no file of production', { '.env': url, '.env.staging': url, '.env.production.example': url }, undefined],
  ['a waiver', { ...copied, 'rediscue.yaml': 'verify: { without: { separation: Two machines. } }' }, undefined],
])('staging beside production: %s', async (_, files, expected) => {
  await using world = new World();
  const server = await startServer(world);
  const filled = Object.entries(files).map(([name, text]) => [name, text.replace(/\bPORT/g, String(server.port))]);
  const folder = projectFolder(world, Object.fromEntries(filled));
  const environment = '.env.development' in files ? 'development' : 'staging';
  const words = ['verify', '--env', environment, '--category', 'foundation', '--json'];
  const { stdout, stderr } = await runCommand(world, words, { folder });
  expect(stderr).toBe('');
  const { checks } = JSON.parse(stdout) as { checks: { name: string; status: string }[] };
  expect(checks.find(({ name }) => name === 'separation')?.status).toBe(expected);
  expect(String(await server.call('INFO', 'commandstats')).includes('cmdstat_set:')).toBe(expected !== 'failed');
});

const refused = 'Nothing here names a Redis for';

test.each<[string, Record<string, string>, string, string]>([
  ['only a template', { '.env': url, '.env.staging.template': url }, 'staging', refused],
  ['a misspelt name', { '.env': url, '.env.staging': url }, 'stagin', refused],
  ['a file without Redis', { '.env': url, '.env.staging': 'DEBUG=0' }, 'staging', refused],
  ['its own machine', { '.env': `${url}\nAPP_ENV=staging` }, 'staging', 'is ready'],
  [
    'only credentials of its own',
    { '.env': 'REDIS_HOST=127.0.0.1\nREDIS_PORT=PORT', '.env.staging': 'REDIS_USERNAME=default\nREDIS_PASSWORD=Tq7w' },
    'staging',
    '✔ instance',
  ],
  ['development', { '.env': url }, 'dev', 'is ready'],
  ['a target for all', { 'rediscue.yaml': 'targets: { main: "redis://127.0.0.1:PORT" }' }, 'staging', '✔ instance'],
  ["production's server", { ...copied, '.env.staging': `${url}/1` }, 'staging', '! separation'],
])('--env with %s', async (_, files, environment, expected) => {
  await using world = new World();
  const server = await startServer(world);
  const filled = Object.entries(files).map(([name, text]) => [name, text.replace(/\bPORT/g, String(server.port))]);
  const folder = projectFolder(world, Object.fromEntries(filled));
  const words = ['verify', '--env', environment, '--category', 'foundation'];
  const { stdout, stderr } = await runCommand(world, words, { folder });
  expect(stdout + stderr).toContain(expected);
});
