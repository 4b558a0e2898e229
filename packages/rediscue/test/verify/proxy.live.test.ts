import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { can, World } from '../../../../testbed/index.ts';
import { rediscue } from '../run.ts';
import { proxiedStack } from '../stack/render/proxied.ts';

/** One stack, and one failover after another. */
describe.skipIf(!can('haproxy'))('the proxy of a rendered stack', () => {
  const world = new World();
  let running: Awaited<ReturnType<typeof proxiedStack>>;
  const primary = () => running.stack.primaries()[0]?.address ?? '';
  const run = (args: string[], environment: Record<string, string> = {}, folder = world.folder) =>
    rediscue(world, [...args, '--yes'], {
      folder,
      environment: { DOCKER_HOST: 'unix:///nonexistent', ...environment },
    });
  const drill = (url: string, ...more: string[]) => ['drill', 'failover', '--target', url, ...more];

  /** An address that stays with the present primary. */
  async function fixedAddress(): Promise<string> {
    const port = Number(primary().split(':')[1]);
    const server = createServer((client) => {
      const onward = connect(port, '127.0.0.1');
      for (const [from, to] of [[client, onward] as const, [onward, client] as const])
        from.on('error', () => to.destroy()).pipe(to);
    }).listen(0, '127.0.0.1');
    world.defer(() => void server.close());
    await once(server, 'listening');
    return `127.0.0.1:${(server.address() as AddressInfo).port}`;
  }

  beforeAll(async () => {
    running = await proxiedStack(world);
  });
  afterAll(() => world.end());

  test("nothing fails over for the app's user, or at the primary's own address", async () => {
    const before = primary();
    const refused = await run(drill(running.url('app')));
    expect([refused.status, refused.stderr]).toEqual([3, expect.stringContaining('REDIS_ADMIN_URL')]);
    const unverified = await run(['verify', running.url('app'), '--category', 'client', '--level', 'gate']);
    expect(unverified.stdout).toContain('may not run SENTINEL FAILOVER');
    expect((await run(drill(running.url('admin', before)))).stderr).toContain('know one address');
    expect(primary()).toBe(before);
  });

  test('a drill fails over, and measures through the proxy', async () => {
    const before = primary();
    const { status, stdout } = await run(drill(running.url('app'), '--json'), {
      REDIS_ADMIN_URL: running.url('admin'),
    });
    expect(JSON.parse(stdout)).toMatchObject({
      from: [before],
      to: primary(),
      clients: [{ by: 'url' }],
      proxies: [{ address: running.proxy.address, waitedMs: expect.any(Number), lost: 0 }],
    });
    expect([status, primary() === before]).toEqual([0, false]);
  });

  test('verify fails over, and restarts the primary and not the proxy', async () => {
    const before = primary();
    const verify = (category: string) => run(['verify', running.url('admin'), '--category', category, '-v']);
    expect(await verify('client')).toMatchObject({ status: 0, stdout: expect.stringContaining('✔ failover') });
    const restarted = primary();
    expect(restarted).not.toBe(before);
    const { status, stdout } = await verify('persistence');
    expect([status, stdout]).toEqual([0, expect.stringContaining(`${restarted} was stopped`)]);
  });

  test("a drill fails if the address doesn't follow, and goes back", async () => {
    const [before, address] = [primary(), await fixedAddress()];
    const { status, stdout } = await run(drill(running.url('admin', address)));
    expect([status, stdout]).toEqual([1, expect.stringContaining(`${address} didn't follow`)]);
    expect(primary()).toBe(before);
  });

  test("a drill by the Sentinels fails if the agent's proxy doesn't follow", async () => {
    const address = await fixedAddress();
    const { status, stdout } = await run(drill('stack', '--json'), {}, running.agentProject(address));
    expect([status, JSON.parse(stdout).proxies]).toMatchObject([1, [{ address, waitedMs: null }]]);
  });

  test('Sentinels may announce names, as with Compose and Kubernetes', async () => {
    for (const sentinel of running.stack.sentinels)
      expect(sentinel.ask('admin', 'SENTINEL CONFIG SET announce-ip localhost')).toBe('OK');
    const { status, stderr } = await run(drill(running.url('admin'), '--dry-run'));
    expect([status, stderr]).toEqual([0, '']);
  });
});
