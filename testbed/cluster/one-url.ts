import assert from 'node:assert/strict';
import { renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { proxyImage } from '../../packages/rediscue/src/stack/render/images.ts';
import { killProxy } from '../one-url/faults.ts';
import { Trial } from '../one-url/trial.ts';
import { haproxyImage } from './images.ts';
import type { Scenario } from './scenario.ts';
import { Stack } from './stack.ts';

/** The proxy is added to a running stack of 0.5.0. Then apps with one URL go through faults and changes. */
export const oneUrlBy =
  (format: 'kubernetes' | 'helm', tls: boolean): Scenario =>
  async (context) => {
    const { cluster, world, report } = context;
    await cluster.loadImage(`docker.io/library/${proxyImage}`, haproxyImage);
    const stack = await Stack.create(context, format);
    await stack.follow(stack.renderWithoutProxy({ tls }));
    const apply = async () => {
      const steps = await stack.render({ deploy: { proxy: true } });
      await stack.follow(steps.filter((step) => !step.startsWith('kubectl create namespace')));
      await stack.kubectl('rollout', 'status', 'deployment/redis-proxy', '--timeout=120s');
    };
    const writer = await stack.writer();
    await apply();
    report(`Adding the proxy: writes stopped for at most ${await writer.longestGapMs()} ms.`);
    await stack.assertNothingLost();
    assert.deepEqual(writer.errors, {});

    const trial = new Trial({
      proxy: 'redis-proxy.redis.svc:6379',
      sentinels: [0, 1, 2].map((number) => `redis-sentinel-${number}.redis-sentinel.redis.svc:26379`),
      password: (user) => stack.password(user),
      authority: tls ? stack.authority : null,
      report,
    });
    world.defer(() => trial.stopApps());
    await trial.startApps();
    await trial.faults();
    await trial.losesNothing('A dead proxy', async () => {
      const repair = killProxy();
      await sleep(8000);
      repair();
    });
    await stack.settled();
    await trial.losesNothing('A deleted primary', async () => stack.kubectl('delete', 'pod', await stack.primary()));

    // Every pod gets a new address, which the name service gives out late.
    cluster.nameCacheSeconds = 30;
    world.defer(() => {
      cluster.nameCacheSeconds = 0;
    });
    await trial.losesNothing('New addresses behind a cache of 30 s', async () => {
      await stack.kubectl('rollout', 'restart', 'statefulset');
      await stack.settled();
    });
    cluster.nameCacheSeconds = 0;

    const files = ['app', 'proxy'].map((user) => join(stack.folder, 'secrets', user));
    for (const file of files) renameSync(file, `${file}.previous`);
    await trial.losesNothing('Adding new passwords', apply);
    await trial.startApps();
    for (const file of files) rmSync(`${file}.previous`);
    await trial.losesNothing('Removing the old ones', apply);
  };
