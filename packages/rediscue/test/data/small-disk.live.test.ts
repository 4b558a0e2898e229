import { randomBytes } from 'node:crypto';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { can, eventually, smallDisk, startServer, World } from '../../../../testbed/index.ts';
import { runCommand } from '../run.ts';

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

/** A server with 2 MB of data, and a project on the same disk. */
async function onDisk(diskBytes: number, config: Record<string, string>) {
  const disk = join(world.folder, 'disk');
  smallDisk(world, disk, diskBytes);
  const project = join(disk, 'project');
  mkdirSync(project);
  const server = await startServer(world, { config: { dir: disk, ...config } });
  const client = await server.client();
  for (let index = 0; index < 100; index++) await client.call('SET', `key:${index}`, randomBytes(20_000));
  if (config.save) await client.call('SAVE');
  const run = async (folder: string, ...words: string[]) => {
    const { stdout, stderr } = await runCommand(world, words, { folder });
    return `${stdout}${stderr}`.replaceAll(/\s+/g, ' ');
  };
  return { client, project, run, url: `redis://127.0.0.1:${server.port}` };
}

describe.runIf(can('mounts'))('a server with little disk space', () => {
  it('keeps the space for its next snapshot', async () => {
    const { client, project, run, url } = await onDisk(5_000_000, { save: '3600 1' });
    expect(await run(project, 'backup', 'create', url)).toContain('backup/shared-disk');
    await eventually('its transfer has ended', async () => (await client.info('rdb_bgsave_in_progress')) === '0');
    expect(String(await client.call('SAVE'))).toBe('OK');
  });

  it("isn't asked for a snapshot that can't fit, until its data has shrunk", async () => {
    const { client, run, url } = await onDisk(3_500_000, { save: '3600 1', 'repl-diskless-sync': 'no' });
    expect(await run(world.folder, 'backup', 'create', url)).toContain('backup/no-disk-space');
    expect(await run(world.folder, 'run', 'restart-redis', '--target', url, '--yes')).toContain('a snapshot needs');
    await client.call('DEL', ...Array.from({ length: 95 }, (_, index) => `key:${index}`));
    expect(await run(world.folder, 'backup', 'create', url)).toContain('Saved backup');
  });

  it("isn't asked for its first snapshot if the data is larger than the free space", async () => {
    const { client, run, url } = await onDisk(1_000_000, { 'repl-diskless-sync': 'no' });
    await client.call('CONFIG', 'SET', 'save', '3600 1');
    expect(await run(world.folder, 'backup', 'create', url)).toContain('backup/no-disk-space');
    expect(String(await client.call('SET', 'new', '1'))).toBe('OK');
  });

  it("isn't asked for a snapshot of data that has outgrown the disk", async () => {
    const { client, run, url } = await onDisk(6_000_000, { save: '3600 1' });
    for (let index = 0; index < 500; index++) await client.call('SET', `more:${index}`, randomBytes(20_000));
    expect(await run(world.folder, 'run', 'restart-redis', '--target', url, '--yes')).toContain('a snapshot needs');
    expect(String(await client.call('SET', 'new', '1'))).toBe('OK');
  });

  it("isn't restarted without a copy, unless the user accepts that", async () => {
    const { project, run } = await onDisk(5_000_000, { save: '' });
    const server = await startServer(world, { config: { save: '3600 1' } });
    world.defer(() => void world.run('sh', ['-c', `redis-cli -p ${server.port} SHUTDOWN NOSAVE || true`]));
    await server.call('SET', 'large', randomBytes(6_000_000));
    const runId = async () => /run_id:(\w+)/.exec(String(await server.call('INFO', 'server')))?.[1];
    const before = await runId();
    const said = await run(project, 'run', 'restart-redis', '--target', `redis://127.0.0.1:${server.port}`, '--yes');
    const [, waiver = ''] = /rediscue (run resume \S+ --accept-data-loss)/.exec(said) ?? [];
    expect([await runId(), waiver], said).toEqual([before, expect.stringContaining('resume')]);
    expect(await run(project, ...waiver.split(' '), '--yes')).toContain('started without a copy');
    expect(await runId()).not.toBe(before);
  });

  it('gets an append-only file only if that leaves room for its snapshots', async () => {
    const { client, run, url } = await onDisk(5_000_000, { save: '3600 1' });
    const apply = (...settings: string[]) =>
      run(world.folder, 'config', 'apply', ...settings, '--target', url, '--yes');
    expect(await apply('appendonly=yes')).toContain('for the append-only file and the next snapshot');
    expect(String(await client.call('SAVE'))).toBe('OK');
    await apply('appendonly=yes', 'save=');
    expect(await client.info('aof_enabled')).toBe('1');
  });

  it("doesn't have its disk filled by a backup that is too large to verify there", async () => {
    const { project, run, url } = await onDisk(3_000_000, { appendonly: 'yes' });
    await run(world.folder, 'backup', 'create', url);
    expect(await run(world.folder, 'backup', 'verify', 'latest', '--scratch', project)).toContain('is too full for');
  });

  it("isn't emptied for a backup that its append-only file can't take", async () => {
    const { client, run, url } = await onDisk(3_000_000, { appendonly: 'yes' });
    await run(world.folder, 'backup', 'create', url);
    const report = await run(world.folder, 'backup', 'restore', 'latest', '--to', url, '--yes');
    expect(report).toContain('backup/no-disk-space');
    expect(await client.call('DBSIZE')).toBe(100);
  });

  it('takes writes after a deletion has run out of space, which says how far it came', async () => {
    // The first batch of copies fits.
    const { client, project, run, url } = await onDisk(3_600_000, { appendonly: 'yes' });
    const report = await run(project, 'keys', 'delete', 'key:*', url, '--yes');
    expect(report).toContain(`Before that: ${100 - Number(await client.call('DBSIZE'))} keys deleted`);
    expect(await run(project, 'undo', '--target', url, '--yes')).toContain('the restore needs about');
    await client.call('SET', 'new', randomBytes(50_000));
    await eventually('the write is logged', async () => (await client.info('aof_buffer_length')) === '0');
  });
});
