import { expect, onTestFinished, test } from 'vitest';
import { can, eventually, World } from '../../../../testbed/index.ts';
import { runCommand } from '../run.ts';
import { proxiedStack } from '../stack/render/proxied.ts';

test.skipIf(!can('haproxy'))(
  "changes through a proxy name the primary's own address, so an undo finds it after a failover",
  async () => {
    const world = new World();
    onTestFinished(() => world.end());
    const { stack, proxy, url } = await proxiedStack(world);
    const environment = { DOCKER_HOST: 'unix:///nonexistent', REDIS_URL: url('app'), REDIS_ADMIN_URL: url('admin') };
    const run = (...args: string[]) => runCommand(world, args, { folder: world.folder, environment });
    const onEach = (command: string) => stack.nodes.map((node) => node.ask('admin', command));
    const state = () => [onEach('CONFIG GET hz'), onEach('ACL DRYRUN app LPOP list')];
    const [before, [primary]] = [state(), stack.primaries()];

    const { stdout } = await run('run', 'restart-redis', '--dry-run');
    expect.soft(stdout).toContain(`Restart ${primary?.address}`);

    for (const runbook of ['promote-replica', 'contain-breach']) {
      const { stderr } = await run('run', runbook, '--dry-run');
      const [, offered = ''] = /--target\s+'?(sentinel:[^\s']+[^\s',])/.exec(stderr) ?? [];
      expect(offered, stderr).toContain(stack.sentinels[0]?.address);
      const again = await run(
        'run',
        runbook,
        '--dry-run',
        '--target',
        offered.replace('PASSWORD', stack.password('admin')),
      );
      expect(again.status, again.stderr).toBe(0);
    }

    await run('config', 'apply', 'hz=20', '--yes');
    await run('run', 'deny-command', 'lpop', '--set', 'user=app', '--yes');
    expect(
      state()
        .flat()
        .filter((each) => before.flat().includes(each)),
    ).toEqual([]);
    await run('drill', 'failover', '--target', url('admin'), '--yes');
    await eventually('another primary', () => !proxy.ask('admin', 'CONFIG GET port').includes(`${primary?.port}`));
    for (const id of ['deny-command-1', 'config-1']) expect((await run('undo', id, '--yes')).status).toBe(0);
    expect(state()).toEqual(before);
  },
);
