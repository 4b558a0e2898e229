import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { eventually, World } from '../../../../../testbed/index.ts';
import { type HostedService, RailwayServer } from '../../../src/diagnose/sources/cloud/railway/server.fixture.ts';
import type { RunDocument } from '../../../src/run/contract/documents.ts';
import { onTerminal } from '../../on-terminal.ts';
import { callInGroup, rediscue, runCommand } from '../../run.ts';

const oldUrl = 'redis://default:Zt4uWm8Kq2Lx@old.example:6379';
const newUrl = 'redis://default:Rb7nYc3Vd9Hs@new.example:6379';

let world: World;
let railway: RailwayServer;
let web: HostedService;
let folder: string;
let environment: Record<string, string>;
beforeEach(async () => {
  world = new World();
  folder = join(world.folder, 'project');
  mkdirSync(folder);
  railway = await RailwayServer.open(world);
  railway.addRedis();
  web = railway.add('web', { variables: { REDIS_URL: oldUrl } });
  environment = { DOCKER_HOST: 'unix:///nonexistent', ...railway.environment, NEW_URL: newUrl };
});
afterEach(() => world.end());

async function run(...args: string[]): Promise<{ status: number; run: RunDocument; said: string }> {
  const { status, stdout, stderr } = await runCommand(world, [...callInGroup('run', args), '--json', '--yes'], {
    folder,
    environment,
  });
  return { status, run: stdout.startsWith('{') ? JSON.parse(stdout) : null, said: stdout + stderr };
}

const about = ['--set', 'cloud=railway', '--set', 'service=web'];
const toNew = ['set-variable', 'REDIS_URL', ...about, '--set', 'variable=NEW_URL'];
const running = () => web.deployments.at(-1)?.variables.REDIS_URL;

/** Everything that a run has written, except the folder's own secrets. */
const journals = () =>
  readdirSync(join(folder, '.rediscue/runs'))
    .map((id) => join(folder, '.rediscue/runs', id, 'journal.jsonl'))
    .flatMap((file) => (existsSync(file) ? [readFileSync(file, 'utf8')] : []))
    .join('\n');

describe('set-variable', () => {
  test('waits until the service runs with the new value, and can be undone', async () => {
    const done = await run(...toNew);
    expect(done).toMatchObject({ status: 0, run: { outcome: 'done', target: null } });
    expect(running()).toBe(newUrl);
    expect(web.deployments.at(-1)?.status).toBe('SUCCESS');
    expect(await run('undo')).toMatchObject({ status: 0, run: { outcome: 'undone' } });
    expect(running()).toBe(oldUrl);
    expect(done.said + journals()).not.toMatch(/Zt4uWm8K|Rb7nYc3V/);
  });

  test('goes on if Railway makes the change, but answers with a fault', async () => {
    railway.hasFaults = true;
    const deployments = web.deployments.length;
    expect(await run(...toNew)).toMatchObject({ status: 0, run: { outcome: 'done' } });
    expect(running()).toBe(newUrl);
    expect(web.deployments.length).toBe(deployments + 1);
  });

  test('removes a variable again that was not there', async () => {
    expect((await run('set-variable', 'CACHE_URL', ...about, '--set', 'variable=NEW_URL')).status).toBe(0);
    expect(web.variables.get('CACHE_URL')?.value).toBe(newUrl);
    expect((await run('undo')).status).toBe(0);
    expect(web.variables.has('CACHE_URL')).toBe(false);
    expect(web.deployments.at(-1)?.variables).not.toHaveProperty('CACHE_URL');
  });

  test('brings the old value back if the deployment fails', async () => {
    railway.works = ({ REDIS_URL }) => REDIS_URL !== newUrl;
    const { status, run: ended } = await run(...toNew);
    expect({ status, outcome: ended.outcome }).toEqual({ status: 3, outcome: 'undone' });
    expect(running()).toBe(oldUrl);
    expect(web.deployments.at(-1)?.status).toBe('SUCCESS');
  });

  test("keeps somebody else's change", async () => {
    expect((await run(...toNew)).status).toBe(0);
    railway.set(web, 'REDIS_URL', 'redis://other.example:6379');
    const { status, said } = await run('undo');
    expect(status).toBe(1);
    expect(said).toContain('somebody else has changed REDIS_URL of web');
    expect(web.variables.get('REDIS_URL')?.value).toBe('redis://other.example:6379');
  });

  test("doesn't overwrite what somebody else sets while the deployment fails", async () => {
    railway.works = ({ REDIS_URL }) => REDIS_URL !== newUrl;
    railway.deployMs = 800;
    const ended = run(...toNew);
    await eventually('the new value', () => web.variables.get('REDIS_URL')?.value === newUrl);
    railway.set(web, 'REDIS_URL', 'redis://other.example:6379', { deploy: false });
    expect((await ended).run.outcome).toBe('undone');
    expect(web.variables.get('REDIS_URL')?.value).toBe('redis://other.example:6379');
  });

  test.each(['resume', 'undo'])('is killed while the service is deployed: run %s', async (next) => {
    railway.deployMs = 1500;
    const deployments = web.deployments.length;
    const killed = await rediscue(world, ['run', ...toNew, '--yes'], {
      folder,
      environment,
      during: async (pid) => {
        await eventually('a new deployment', () => web.deployments.length > deployments);
        process.kill(pid, 'SIGKILL');
      },
    });
    expect(killed.status).toBeNull();
    // The new value is known without its variable.
    delete environment.NEW_URL;
    expect((await run(next)).status).toBe(0);
    expect(running()).toBe(next === 'resume' ? newUrl : oldUrl);
    expect(web.deployments.length).toBe(deployments + (next === 'resume' ? 1 : 2));
  });

  test('is killed while it is undone', async () => {
    expect((await run(...toNew)).status).toBe(0);
    railway.deployMs = 1500;
    const deployments = web.deployments.length;
    await rediscue(world, ['undo', '--yes'], {
      folder,
      environment,
      during: async (pid) => {
        await eventually('a new deployment', () => web.deployments.length > deployments);
        process.kill(pid, 'SIGKILL');
      },
    });
    expect(await run('undo')).toMatchObject({ status: 0, run: { outcome: 'undone' } });
    expect(web.deployments.length).toBe(deployments + 1);
    expect(web.deployments.at(-1)).toMatchObject({ status: 'SUCCESS', variables: { REDIS_URL: oldUrl } });
  });

  test('refers to another service, as the diagnosis proposes', async () => {
    railway.set(web, 'REDIS_URL', '${{Cache.REDIS_URL}}');
    writeFileSync(join(folder, 'rediscue.yaml'), 'cloud:\n  railway: {}\n');
    const { status, run: ended } = await run('set-variable');
    expect({ status, outcome: ended?.outcome }).toEqual({ status: 0, outcome: 'done' });
    expect(web.variables.get('REDIS_URL')?.value).toBe('${{Redis.REDIS_URL}}');
    expect(running()).toContain('@redis.railway.internal:6379');
  });

  test('asks for the value, and shows nothing of it', async () => {
    const keys = { keys: `${newUrl}\r` };
    const next = { cue: '[y/N]', keys: 'y\r' };
    const args = ['run', 'set-variable', 'REDIS_URL', ...about];
    const { status, text } = await onTerminal(world, folder, args, keys, 'New value of REDIS_URL:', {
      environment,
      next,
    });
    expect({ status, text }).toEqual({ status: 0, text: expect.not.stringContaining('Rb7nYc3V') });
    expect(running()).toBe(newUrl);
  });

  test.each([
    ['without a value', [...about], 'set-variable needs the new value'],
    [
      'with a value in the command',
      [...about, '--set', `reference=${newUrl}`],
      'a reference names a variable of another',
    ],
    [
      'with an unknown service',
      ['--set', 'cloud=railway', '--set', 'service=api', '--set', 'variable=NEW_URL'],
      'no service api',
    ],
    ['without a provider', ['--set', 'service=web', '--set', 'variable=NEW_URL'], 'rediscue.yaml names no provider'],
  ])('is refused %s', async (_, args, why) => {
    const { status, said } = await run('set-variable', 'REDIS_URL', ...args);
    expect(status).toBeGreaterThan(1);
    expect(said).toContain(why);
    expect(said).not.toContain('Rb7nYc3V');
    expect(running()).toBe(oldUrl);
  });
});

describe('restart-service', () => {
  test('starts the service again, with a variable that was not deployed', async () => {
    railway.set(web, 'REDIS_URL', newUrl, { deploy: false });
    expect(running()).toBe(oldUrl);
    expect((await run('restart-service', ...about)).status).toBe(0);
    expect(running()).toBe(newUrl);
  });

  test('is killed, and restarts only once', async () => {
    railway.deployMs = 1500;
    const deployments = web.deployments.length;
    await rediscue(world, ['run', 'restart-service', ...about, '--yes'], {
      folder,
      environment,
      during: async (pid) => {
        await eventually('a new deployment', () => web.deployments.length > deployments);
        process.kill(pid, 'SIGKILL');
      },
    });
    expect((await run('resume')).status).toBe(0);
    expect(web.deployments.length).toBe(deployments + 1);
  });

  test('says that the service does not start', async () => {
    railway.works = () => false;
    const { status, said } = await run('restart-service', ...about);
    expect(status).toBe(3);
    expect(said).toContain('the new deployment of web failed');
  });

  test('a Redis without a volume keeps its data', async () => {
    railway.addRedis({ volumes: [] }, undefined, 'Cache');
    const { status, said } = await run('restart-service', '--set', 'cloud=railway', '--set', 'service=Cache');
    expect(status).toBe(3);
    expect(said).toContain('it would lose all its data');
  });
});
