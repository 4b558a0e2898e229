import { appendFileSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { eventually, World } from '../../../../testbed/index.ts';
import { canImitateMac, Mac } from './mac.ts';

const [conf, log] = ['/opt/homebrew/etc/redis.conf', '/opt/homebrew/var/log/redis.log'];
const program = '/opt/homebrew/opt/redis/bin/redis-server';

/** A Mac with the formula, and a project that has a log of its own. */
async function withFormula(world: World) {
  const mac = await Mac.start(world);
  mac.installRedis();
  const folder = join(world.folder, 'shop');
  mkdirSync(join(folder, 'log'), { recursive: true });
  writeFileSync(join(folder, '.env'), 'REDIS_URL=redis://127.0.0.1:6379\n');
  writeFileSync(join(folder, 'log/development.log'), 'Started GET "/"\n');
  const here = (path: string): string => join(mac.homebrew, path);
  const ask = async (...args: string[]): Promise<string> => (await mac.rediscue(args, { folder })).stdout;
  const launch = async (output = 'var/log/redis.log'): Promise<number> => {
    const { stdout } = await mac.run(['sh', '-c', `${program} ${conf} >>/opt/homebrew/${output} 2>&1 & echo $!`]);
    const ready = new RegExp(`^${Number(stdout)}:M .*ready to accept`, 'im');
    await eventually('it is ready', async () => ready.test(readFileSync(here(output), 'utf8')));
    return Number(stdout);
  };
  const kill = async (pid: number): Promise<void> => {
    await mac.signal(pid, 'KILL');
    await eventually('it has exited', async () => !(await mac.signal(pid, '0')));
  };
  return { mac, here, ask, launch, kill };
}

describe.runIf(canImitateMac())("Homebrew's Redis", () => {
  test('its log says why it fails to start, and the loaded service is restarted', async () => {
    await using world = new World();
    const { mac, here, ask } = await withFormula(world);
    appendFileSync(here('etc/redis.conf'), 'loadmodule ./modules/bloom.so\n');
    await mac.run(['sh', '-c', `${program} ${conf} >>${log} 2>&1`]);
    const report = await ask('diagnose', '--json');
    expect(JSON.stringify(JSON.parse(report).rootCauses[0])).toContain('bloom.so');
    expect(report).toContain('brew services restart redis');
  });

  test('only a formula that is installed is started', async () => {
    await using world = new World();
    const { here, ask } = await withFormula(world);
    renameSync(here('opt/redis'), here('opt/redis@6.2'));
    expect(await ask('diagnose')).toContain('brew services start redis@6.2');
    // As with the cask.
    rmSync(here('opt/redis@6.2'), { recursive: true });
    const report = await ask('diagnose');
    expect(report).toContain(`redis-server ${conf}`);
    expect(report).not.toContain('brew services');
  });

  test("a kill is read from its log, which isn't taken for that of a server started by hand", async () => {
    await using world = new World();
    const { ask, launch, kill } = await withFormula(world);
    await kill(await launch());
    const second = await launch();
    expect(await ask('incidents')).toMatch(/killed|restarted/);
    await kill(second);
    await launch('terminal');
    expect(await ask('incidents')).not.toMatch(/killed|restarted/);
  });

  test('free-disk-space leaves a temporary file whose writer still runs', async () => {
    await using world = new World();
    const { here, ask, launch } = await withFormula(world);
    const [used, left] = [`temp-${await launch()}.rdb`, 'temp-99999.rdb'];
    for (const name of [used, left]) writeFileSync(here(`var/db/redis/${name}`), 'REDIS');
    const plan = await ask('run', 'free-disk-space', '--dry-run', '--json');
    expect(plan).toContain(left);
    expect(plan).not.toContain(used);
  });

  test('its data is copied before a restart if its folder was deleted', async () => {
    await using world = new World();
    const { here, ask, launch } = await withFormula(world);
    await launch();
    expect(await ask('diagnose')).toContain('✔ Redis is working');
    rmSync(here('var/db/redis'), { recursive: true });
    expect(await ask('diagnose', '--json')).toMatch(/was deleted while.*--rdb.*SHUTDOWN.*brew services start redis/s);
    mkdirSync(here('var/db/redis'));
    expect(await ask('diagnose', '--json')).toContain('was deleted and made again');
  });
});
