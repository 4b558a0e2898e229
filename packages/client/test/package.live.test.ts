import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import { afterAll, expect, test } from 'vitest';
import { freePort, World } from '../../../testbed/index.ts';

const world = new World();
afterAll(() => world.end());
const root = join(import.meta.dirname, '../../..');
const home = join(import.meta.dirname, '..');

test('no part of it adds more than 64 KiB to an application', async () => {
  const { dependencies } = JSON.parse(readFileSync(join(home, 'package.json'), 'utf8'));
  expect(dependencies).toBeUndefined();
  const names = Object.keys(await import('@rediscue/client'));
  expect(names).toContain('ready');
  for (const name of names) {
    const { outputFiles } = await build({
      stdin: { contents: `import { ${name} } from '@rediscue/client';\nconsole.log(${name});`, resolveDir: home },
      bundle: true,
      minify: true,
      external: ['@opentelemetry/api', 'bullmq'],
      platform: 'node',
      write: false,
    });
    expect(outputFiles[0]?.contents.length, name).toBeLessThan(64 * 1024);
  }
});

const source = `
import { createClient, createCluster, createSentinel } from '@redis/client';
import { Cluster, Redis } from 'ioredis';
import { type Fault, type NotReady, type Ready, ready, RedisNotReady } from '@rediscue/client';

async function start(): Promise<void> {
  const first: Ready = await ready(createClient({ RESP: 2 }));
  const second: Ready | NotReady = await ready(new Redis(), { policy: 'degraded', onReady: ({ steps }) => steps });
  const fault: Fault | null = second.ready ? null : second.fault;
  await ready(createSentinel({ name: 'mymaster', sentinelRootNodes: [] }));
  await ready(createCluster({ rootNodes: [] }), { limitMs: 1 });
  await ready(new Cluster([]));
  console.log(first.steps, fault?.code);
}
// @ts-expect-error: a text is no client.
export const wrong = () => ready('redis://127.0.0.1');

const client = createClient({ url: process.argv[2] ?? '' });
ready(client, { limitMs: 1000, onWait: () => undefined }).then(start, (error) => {
  console.log(error instanceof RedisNotReady && error.code);
  client.destroy();
});
`;

/** TypeScript's own library needs no check, and each further thread would check the same types again. */
const frugally = ['--skipDefaultLibCheck', '--singleThreaded'];

test('an application gets types and code, as an ES module and as CommonJS', async () => {
  const folder = join(world.folder, 'application');
  const [tarball = ''] = world
    .run('npm', ['pack', '--ignore-scripts', '--loglevel=error', '--pack-destination', world.folder], { cwd: home })
    .trim()
    .split('\n');
  const installed = join(folder, 'node_modules/@rediscue/client');
  mkdirSync(installed, { recursive: true });
  world.run('tar', ['-xzf', join(world.folder, tarball), '--strip-components=1', '-C', installed]);
  for (const name of ['@redis/client', 'ioredis', '@types/node']) {
    mkdirSync(join(folder, 'node_modules', name, '..'), { recursive: true });
    symlinkSync(join(root, 'node_modules', name), join(folder, 'node_modules', name));
  }
  const options = { module: 'nodenext', target: 'es2023', strict: true, types: ['node'], skipLibCheck: false };
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions: options }));
  for (const file of ['module.mts', 'common.cts']) writeFileSync(join(folder, file), source);
  world.run(process.execPath, [join(root, 'node_modules/typescript/bin/tsc'), '-p', folder, ...frugally]);
  const url = `redis://127.0.0.1:${await freePort()}`;
  for (const file of ['module.mjs', 'common.cjs'])
    expect(world.run(process.execPath, [join(folder, file), url])).toBe('network/nothing-listening\n');
});
