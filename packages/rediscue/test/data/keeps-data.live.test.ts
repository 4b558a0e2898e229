import { randomBytes } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { startServer, World } from '../../../../testbed/index.ts';
import { runCommand } from '../run.ts';

const options = { timeout: 180_000 };

async function start(world: World) {
  const server = await startServer(world, { config: { 'repl-diskless-sync-delay': '0' } });
  const run = async (line: string) => {
    const { status, stdout, stderr } = await runCommand(world, line.split(' '));
    return { status, text: (stdout + stderr).replaceAll(/\s+/g, ' ') };
  };
  return { server, client: await server.client(), run, url: `redis://127.0.0.1:${server.port}` };
}

const ends = (status: number, text: RegExp) => ({ status, text: expect.stringMatching(text) });

it('restores a database into database 0 if the URL names that, and else into itself', options, async () => {
  await using world = new World();
  const { server, client, run, url } = await start(world);
  await client.call('SELECT', '3');
  await client.call('SET', 'cart', 'old');
  await run(`backup create ${url}`);
  await client.call('SET', 'cart', 'new');
  const carts = async () => [await server.call('GET', 'cart'), await client.call('GET', 'cart')].map(String);
  await run(`backup restore latest --db 3 --overwrite --to ${url}/0 --yes`);
  expect(await carts()).toEqual(['old', 'new']);
  await run(`backup restore latest --db 3 --overwrite --to ${url} --yes`);
  expect(await carts()).toEqual(['old', 'old']);
});

it('an undo names the gap in its file, and works again with the whole file', options, async () => {
  await using world = new World();
  const { client, run, url } = await start(world);
  await client.call('DEBUG', 'POPULATE', '10', 'order');
  await run(`keys delete order:* ${url} --keep saved.resp --yes`);
  const file = join(world.folder, 'saved.resp');
  const whole = readFileSync(file);
  writeFileSync(file, whole.subarray(0, whole.lastIndexOf('*5\r\n')));
  expect(await run('undo --yes')).toEqual(ends(1, /only 9 keys restored.*saved.resp is incomplete/));
  writeFileSync(file, whole);
  expect(await run('undo --yes')).toEqual(ends(0, /10 keys restored/));
});

it("an undo doesn't take a restore that has changed nothing", options, async () => {
  await using world = new World();
  const { client, run, url } = await start(world);
  await client.call('SET', 'blob', randomBytes(1024 ** 2 + 8));
  await run(`backup create ${url}`);
  await client.call('FLUSHALL');
  await client.call('SET', 'cart', '1');
  await client.call('CONFIG', 'SET', 'proto-max-bulk-len', '1mb');
  expect(await run(`backup restore latest --to ${url} --yes`)).toEqual(ends(3, /not-taken/));
  expect(await run('undo --yes')).toMatchObject({ text: expect.stringContaining('no change that can be undone') });
});

it('`keys load` replaces a key that was written since only with --overwrite', options, async () => {
  await using world = new World();
  const { client, run, url } = await start(world);
  await client.call('MSET', 'cart:1', 'old', 'cart:2', 'old');
  await run(`keys delete cart:* ${url} --keep saved.resp --yes`);
  await client.call('SET', 'cart:1', 'new');
  const carts = async () => String(await client.call('MGET', 'cart:1', 'cart:2'));
  expect(await run(`keys load saved.resp ${url} --yes`)).toEqual(ends(0, /1 key already existed/));
  expect(await carts()).toBe('new,old');
  await run(`keys load saved.resp ${url} --overwrite --yes`);
  expect(await carts()).toBe('old,old');
});
