import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { Client, serverBinary, startServer, World } from '../../../../../../testbed/index.ts';
import { ScratchServer } from '../../../redis/scratch-server.ts';
import { SnapshotServer } from './snapshot-server.ts';
import { snapshotWithModule } from './with-module.fixture.ts';

it('has time to save a larger snapshot, and is reported when the system kills it', async () => {
  await using world = new World();
  const source = await startServer(world);
  await source.call('SAVE');
  await using server = await SnapshotServer.prepare(serverBinary, world.folder, new AbortController().signal);
  copyFileSync(join(source.folder, 'data', 'dump.rdb'), server.snapshotFile);
  await server.load(16);
  const client = await Client.open({ path: join(server.folder, 'redis.sock') });
  await client.call('CONFIG', 'SET', 'replica-read-only', 'no');
  await client.call('SETRANGE', 'large', String(50 * 1024 * 1024), 'x');
  const pid = Number(await client.info('process_id'));
  client.close();
  const call = vi.spyOn(ScratchServer.prototype, 'call');
  await server.save();
  expect(call.mock.lastCall).toEqual([['SAVE'], expect.toSatisfy((limitMs) => limitMs > 60_000)]);
  process.kill(pid, 'SIGKILL');
  await expect(server.save()).rejects.toMatchObject({ code: 'backup/not-loadable' });
});

it('loads the modules that were installed with its program, if the snapshot needs one', async () => {
  await using world = new World();
  const load = async (program: string, snapshot: Buffer) => {
    await using server = await SnapshotServer.prepare(program, world.folder, new AbortController().signal);
    writeFileSync(server.snapshotFile, snapshot);
    await server.load(1);
    return await server.keys();
  };
  await expect(load(serverBinary, snapshotWithModule)).rejects.toMatchObject({
    code: 'backup/module-missing',
    message: expect.stringContaining('doctype00'),
  });
  const source = await startServer(world);
  await source.call('SET', 'a', '1');
  await source.call('SAVE');
  // Without the module it fails as a server does. With it, it only has to be told of it.
  const program = join(world.folder, 'bin', 'redis-server');
  const module = join(world.folder, 'lib', 'redis', 'modules', 'rejson.so');
  for (const file of [program, module]) mkdirSync(join(file, '..'), { recursive: true });
  writeFileSync(module, '');
  writeFileSync(
    program,
    `#!/bin/sh
grep -qF 'loadmodule "${module}"' "$1" || { echo "no matching module type 'ReJSON-RL'"; exit 1; }
cp '${join(source.folder, 'data', 'dump.rdb')}' dump.rdb
sed -i /loadmodule/d "$1" && exec ${serverBinary} "$1"
`,
    { mode: 0o755 },
  );
  expect(await load(program, snapshotWithModule)).toBe(1);
});
