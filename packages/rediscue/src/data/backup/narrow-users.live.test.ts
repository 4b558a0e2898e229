import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type Server, startCluster, World } from '../../../../../testbed/index.ts';
import { parseAclLog } from '../../redis/replies/acl-log.ts';
import { parseTarget } from '../../redis/target/index.ts';
import { createBackup } from './create/index.ts';
import { restoreToServer } from './restore/to-server.ts';
import { openStore } from './stores/index.ts';

const { signal } = new AbortController();
const world = new World();
let nodes: Server[] = [];
beforeAll(async () => {
  ({ nodes } = await startCluster(world, { config: { 'repl-diskless-sync-delay': '0' } }));
  // One key in each shard.
  for (const [index, key] of ['b', 'c', 'a'].entries()) await nodes[index]?.call('SET', key, '1');
});
afterAll(() => world.end());

async function backUpWith(rules: string) {
  for (const node of nodes) await node.call('ACL', 'SETUSER', 'ops', 'reset', 'on', '>secret', ...rules.split(' '));
  const url = `redis://ops:secret@127.0.0.1:${nodes[0]?.port}`;
  const target = parseTarget(url, { kind: 'argument', name: null, place: null }, {});
  const store = await openStore(join(world.folder, 'store'), {});
  const request = { target, onProgress: () => undefined, signal };
  const manifest = await createBackup({ ...request, store, encrypt: null, incident: false });
  return { ...request, manifest, readable: { store, decrypt: null }, keptAs: null };
}

it('backs up all shards or none for a user without INFO', async () => {
  const { manifest } = await backUpWith('~* +@all -@dangerous');
  expect(manifest.shards.map(({ keys }) => keys)).toEqual([1, 1, 1]);
  await expect(backUpWith('+ping +replconf +psync')).rejects.toMatchObject({ code: 'backup/shards-hidden' });
});

it("leaves no refusal in ACL LOG that looks like an app's", async () => {
  await nodes[0]?.call('ACL', 'LOG', 'RESET');
  await backUpWith('+ping +replconf +psync +info +role +cluster|slots');
  const log = parseAclLog((await nodes[0]?.call('ACL', 'LOG')) ?? []) ?? [];
  expect(log.length).toBeGreaterThan(1);
  expect(log.filter(({ clientName }) => clientName !== 'rediscue').map(({ object }) => object)).toEqual([
    expect.stringMatching(/^client/),
  ]);
});

it.each(['-flushall', 'resetkeys ~rediscue:*'])('empties no shard if the last one says %s', async (rules) => {
  const backup = await backUpWith('~* +@all');
  await nodes[2]?.call('ACL', 'SETUSER', 'ops', ...rules.split(' '));
  await expect(restoreToServer(backup)).rejects.toMatchObject({ code: 'backup/not-cleared' });
  for (const node of nodes) expect(await node.call('DBSIZE')).toBe(1);
});
