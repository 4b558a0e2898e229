import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { eventually, World } from '../../../../../testbed/index.ts';
import { isSentinel } from '../stack.ts';
import { applyLive, differences, prepare, stackOf } from './index.ts';
import { RunningStack } from './running.fixture.ts';

const { signal } = new AbortController();

test(
  'the files of the default stack: replicas follow, Sentinels agree, a failover works, and what servers rewrite ' +
    'stays as wanted',
  async () => {
    await using world = new World();
    const running = await RunningStack.prepared(world, { profile: 'patient' });
    const { stack, folder } = running;
    expect({ nodes: stack.nodes.length, sentinels: stack.sentinels.length, quorum: stack.quorum }).toEqual({
      nodes: 3,
      sentinels: 3,
      quorum: 2,
    });
    expect(
      execFileSync('find', [folder, '-type', 'f', '-perm', '/077'], { encoding: 'utf8' }),
      'files that others may read',
    ).toBe('');

    const processes = new Map<string, Awaited<ReturnType<RunningStack['start']>>>();
    for (const member of [...stack.nodes, ...stack.sentinels]) processes.set(member.name, await running.start(member));
    for (const replica of stack.nodes.slice(1))
      await eventually(
        `${replica.name} follows`,
        async () => (await running.info(replica, 'master_link_status')) === 'up',
      );
    for (const sentinel of stack.sentinels)
      await eventually(
        `${sentinel.name} knows all`,
        async () =>
          (await running.info(sentinel, 'master0'))?.includes('status=ok') &&
          (await running.info(sentinel, 'master0'))?.endsWith('slaves=2,sentinels=3'),
      );

    const application = await running.client(running.node(1));
    await eventually(
      'the primary takes writes',
      async () => (await application.refusal('SET', 'order', 'kept')) === null,
    );
    expect(await application.call('WAIT', '2', '20000')).toBe(2);
    application.close();

    for (const member of [...stack.nodes, ...stack.sentinels]) {
      await running.ask(member, 'ACL', 'SAVE');
      await running.ask(member, ...(isSentinel(member.name) ? ['SENTINEL', 'FLUSHCONFIG'] : ['CONFIG', 'REWRITE']));
    }
    expect(await prepare(folder, stack), 'changes after the servers have written their files').toEqual([]);
    expect(await differences(folder, stack, signal)).toEqual([]);

    const sooner = await stackOf({ profile: 'fast' }, stack);
    const changes = await prepare(folder, sooner, { dryRun: true });
    expect(changes.map(({ member, what, to, how }) => [member, what, to, how])).toEqual(
      stack.sentinels.flatMap(({ name }) => [
        [name, 'sentinel down-after-milliseconds primary', '1250', 'live'],
        [name, 'sentinel failover-timeout primary', '5000', 'live'],
      ]),
    );
    expect(await applyLive(folder, sooner, signal)).toEqual([]);

    processes.get('node-1')?.kill('SIGKILL');
    const named = () => running.primaryPort(running.member('sentinel-1'));
    const leader = await eventually('there is another primary', async () => {
      const port = await named();
      return stack.nodes.find((node) => node.port === port && node.name !== 'node-1');
    });
    const next = await running.client(leader);
    expect(String(await next.call('GET', 'order'))).toBe('kept');
    await eventually(
      'the new primary takes writes',
      async () => (await next.refusal('SET', 'order', 'again')) === null,
    );
    next.close();

    // The member's own file decides its role, because Sentinel changes it there. The old role must not return.
    await running.start(running.node(1));
    // On a busy machine the Sentinels may have chosen the third node meanwhile.
    await eventually(
      'the old primary follows the new one',
      async () => (await running.info(running.node(1), 'master_port')) === String(await named()),
    );
  },
);
