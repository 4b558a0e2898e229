import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { startServer, World } from '../../../../testbed/index.ts';
import { runCommand } from '../run.ts';
import { startWithModule } from './with-modules.ts';

vi.setConfig({ testTimeout: 180_000 });

const info = `return {'index_name', ARGV[1], 'index_definition', {'key_type', 'HASH', 'prefixes', {'item:'}},
  'attributes', {{'identifier', 'title', 'attribute', 'title', 'type', 'TEXT', 'SORTABLE'}}}`;
const created = 'FT.CREATE shop ON HASH PREFIX 1 item: SCHEMA title TEXT SORTABLE';

/** A server whose `indexes` are gone after FLUSHALL, as those of RediSearch. They have the command that made them. */
async function startSearch(world: World, ...names: string[]) {
  const indexes = new Map(names.map((name) => [name, 'by hand']));
  const started = await startWithModule(world, (words) => {
    const [name = '', first = ''] = words;
    if (/^flush/i.test(name)) indexes.clear();
    if (name === 'FT.CREATE') indexes.set(first, words.join(' '));
    const answers: Record<string, string[]> = {
      'FT._LIST': ['EVAL', 'return ARGV', '0', ...indexes.keys()],
      'FT.INFO': ['EVAL', info, '0', first],
      'FT.CREATE': ['PING'],
    };
    return words.join(' ') === 'COMMAND INFO FT._LIST' ? ['COMMAND', 'INFO', 'PING'] : (answers[name] ?? null);
  });
  return { ...started, indexes };
}

it("a restore and its undo keep the server's search indexes, and create those of the backup", async () => {
  await using world = new World();
  const [source, { server, url, indexes }] = [await startSearch(world, 'shop'), await startSearch(world, 'own')];
  const run = (...args: string[]) => runCommand(world, args);
  await source.server.call('SET', 'k', '1');
  await server.call('MSET', 'a', '1', 'b', '2');
  await run('backup', 'create', source.url);
  expect(await run('backup', 'restore', 'latest', '--to', url, '--yes')).toMatchObject({ status: 0 });
  expect(Object.fromEntries(indexes)).toEqual({ own: 'by hand', shop: created });
  expect(String(await server.call('KEYS', '*'))).toBe('k');
  expect(await run('undo', '--yes')).toMatchObject({ status: 0 });
  expect([indexes.get('own'), await server.call('DBSIZE')]).toEqual(['by hand', 2]);

  const plain = `redis://127.0.0.1:${(await startServer(world)).port}`;
  const without = await run('backup', 'restore', 'latest', '--to', plain, '--yes');
  expect(without).toMatchObject({ status: 1, stdout: expect.stringMatching(/no\s+search\s+module.*shop/s) });
});

it("a restore stops if it can't keep them", async () => {
  await using world = new World();
  const { server, url, indexes } = await startSearch(world, 'shop');
  await server.call('SET', 'k', '1');
  await runCommand(world, ['backup', 'create', url]);
  await server.call('ACL', 'SETUSER', 'default', '-unlink');
  const restore = ['backup', 'restore', 'latest', '--to', url, '--yes'];
  expect((await runCommand(world, restore)).stderr).toContain('ACL SETUSER default +scan +unlink');
  expect(indexes.get('shop')).toBe('by hand');
  expect(await runCommand(world, [...restore, '--accept-data-loss'])).toMatchObject({ status: 0 });
  expect(indexes.get('shop')).toBe(created);
});

it('counts the indexes of Valkey Search in a file, and not its other sections', async () => {
  await using world = new World();
  const to = `redis://127.0.0.1:${(await startServer(world)).port}`;
  const plan = async (...sections: string[]) => {
    // Data of the module type Vk-Search. Then the key `k`.
    const module = `f781564f9279aadc840102020201020${sections.length}${sections.join('')}00`;
    const body = Buffer.from(`${module}00016b0176ff${'0'.repeat(16)}`, 'hex');
    writeFileSync(join(world.folder, 'dump.rdb'), Buffer.concat([Buffer.from('REDIS0009'), body]));
    return (await runCommand(world, ['backup', 'restore', 'dump.rdb', '--to', to, '--dry-run'])).stdout;
  };
  const metadata = '050408022200';
  // Its schema, the header of its content, and the empty chunk that ends it.
  const index = '0506080110011a00' + '050408011200' + '0500';
  expect(await plan(metadata)).not.toContain('search index');
  expect(await plan(index, metadata, index)).toContain('2 search indexes');
});
