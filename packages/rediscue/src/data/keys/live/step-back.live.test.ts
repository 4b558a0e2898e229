import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { startServer, World } from '../../../../../../testbed/index.ts';
import type { World as CommandWorld } from '../../../cli/command.ts';
import { oneTarget } from '../../../stack/one-target.ts';
import { paces } from '../index.ts';
import type { LiveRequest } from './live-report.ts';
import { inIdleClass } from './step-back.ts';

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

const { signal } = new AbortController();
const ignore = () => undefined;

async function requestFor(text: string): Promise<LiveRequest> {
  const target = await oneTarget(text, { folder: world.folder, environment: {}, signal } as CommandWorld);
  return { text, target, pace: paces.gentle, match: undefined, sample: undefined, onlyPrimary: false };
}

/** Measurements of a machine on which this share of a processor is spare. Ten seconds pass between two of them. */
function machine(share: number) {
  let atMs = 0;
  return () => {
    atMs += 10_000;
    return { atMs, spareMs: atMs * share };
  };
}

describe.runIf(process.platform === 'linux')('a process in the idle class', () => {
  // Without `chrt`, as the real class would starve beside other tests.
  const path = process.env.PATH;
  beforeEach(() => {
    const folder = world.folder;
    writeFileSync(join(folder, 'chrt'), '#!/bin/sh\n[ "$1 $2" = "--idle 0" ] && shift 2 && exec "$@"\n', {
      mode: 0o755,
    });
    process.env.PATH = `${folder}:${path}`;
  });
  afterEach(() => {
    process.env.PATH = path;
  });

  test('returns its report, and its errors', async () => {
    const server = await startServer(world);
    const client = await server.client();
    await client.call('SET', 'a', '1');
    const request = await requestFor(`redis://127.0.0.1:${server.port}`);
    expect(await inIdleClass(request, signal, ignore, machine(1))).toMatchObject({ keys: 1 });
    await client.call('CONFIG', 'SET', 'requirepass', world.secret());
    await expect(inIdleClass(request, signal, ignore, machine(1))).rejects.toMatchObject({ code: 'server/unusable' });
  });

  test('is stopped when it starves', async () => {
    const server = await startServer(world);
    const client = await server.client();
    const request = await requestFor(`redis://127.0.0.1:${server.port}`);
    await client.call('CLIENT', 'PAUSE', '60000');
    expect(await inIdleClass(request, signal, ignore, machine(0))).toBeNull();
  });

  test('leaves the work to its caller if there is no chrt', async () => {
    process.env.PATH = join(world.folder, 'none');
    expect(await inIdleClass(await requestFor('redis://127.0.0.1:1'), signal, ignore, machine(1))).toBeNull();
  });
});
