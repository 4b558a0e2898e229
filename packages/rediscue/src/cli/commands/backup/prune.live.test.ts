import { existsSync, mkdirSync, readdirSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { can, smallDisk, World } from '../../../../../../testbed/index.ts';
import { newId } from '../../../data/backup/catalogue/identity.ts';
import { daysAgo, storeBackup } from '../../../data/backup/stored.fixture.ts';
import { readCall } from '../../arguments.ts';
import type { Command, World as CommandWorld, Outcome } from '../../command.ts';
import command from './prune.ts';

let world: World;
let store: string;
beforeEach(() => {
  world = new World();
  store = join(world.folder, 'store');
});
afterEach(() => world.end());

const keep = (ageDays: number, more: Parameters<typeof storeBackup>[2] = {}): string =>
  storeBackup(store, ageDays, more);
/** As on the command line, without a terminal. Weekly backups would depend on today's weekday. */
async function prune(...words: string[]): Promise<Outcome> {
  const call = readCall(command as unknown as Command, ['--store', store, '--weekly', '0', ...words]);
  if (call === 'help') throw new Error('help');
  const surroundings = {
    environment: {},
    folder: world.folder,
    signal: new AbortController().signal,
    ask: async () => null,
  } as unknown as CommandWorld;
  return (command as unknown as Command).run(call, surroundings);
}

describe('backup prune', () => {
  it('shows its plan, asks, and deletes what is old and no longer needed', async () => {
    const [young, second, third, old] = [1, 10, 20, 30].map((age) => keep(age)) as [string, string, string, string];
    const incident = keep(400, { incident: true });
    const draft = join(store, '.killed.unfinished');
    writeFileSync(draft, 'half');
    utimesSync(draft, daysAgo(3), daysAgo(3));

    const dry = await prune('--dry-run');
    expect(dry.status).toBe(0);
    expect(dry.stdout).toMatch(new RegExp(`delete +${old.slice(-6)} +30 days +verified\\n`));
    expect(dry.stdout).toMatch(new RegExp(`keep +${third.slice(-6)} +20 days +verified, one of the newest\\n`));
    await expect(prune()).rejects.toMatchObject({ code: 'fix/no-consent', exit: 2 });
    expect(existsSync(join(store, old))).toBe(true);

    const done = await prune('--yes', '--json');
    expect(JSON.parse(done.stdout)).toMatchObject({
      isDone: true,
      removed: [old],
      kept: [young, second, third, incident].map((id) => ({ id })),
    });
    expect([young, second, third, old, incident].filter((id) => existsSync(join(store, id)))).toEqual([
      young,
      second,
      third,
      incident,
    ]);
    expect(existsSync(draft)).toBe(false);
  });

  it('names the backup to verify, of the server whose old backups stay', async () => {
    keep(1, { target: 'redis://other:6379' });
    const [newest] = [20, 30].map((age) => keep(age, { isProven: false }));
    const { stdout } = await prune('--least', '1', '--dry-run');
    expect(stdout?.split('newest:\n')[1]).toBe(`  rediscue backup verify ${newest?.slice(-6)} --store ${store}\n`);
  });

  it('sweeps up what has no manifest', async () => {
    const whole = keep(1);
    const torn = newId(daysAgo(5), false);
    mkdirSync(join(store, torn));
    writeFileSync(join(store, torn, 'data.rdb.zst'), 'half');
    // It may be a copy that `rsync -a` is still making.
    utimesSync(join(store, torn, 'data.rdb.zst'), daysAgo(5), daysAgo(5));
    await prune('--yes');
    expect(readdirSync(store)).toEqual([torn, whole]);
    vi.setSystemTime(daysAgo(-2));
    onTestFinished(() => void vi.useRealTimers());
    expect((await prune('--yes')).status).toBe(0);
    expect(readdirSync(store)).toEqual([whole]);
  });

  it('deletes only the link to a backup that is elsewhere', async () => {
    const [young, old] = [keep(1), storeBackup(world.folder, 20)];
    symlinkSync(join(world.folder, old), join(store, old));
    expect(JSON.parse((await prune('--least', '1', '--yes', '--json')).stdout).removed).toEqual([old]);
    expect(readdirSync(store)).toEqual([young]);
    expect(readdirSync(join(world.folder, old))).toHaveLength(3);
  });

  it('deletes nothing old until a newer backup is verified, and exits with 1', async () => {
    const ids = [1, 20, 21, 22, 23, 24].map((age) => keep(age, { isProven: age > 20 }));
    const done = await prune('--yes');
    expect(done.status).toBe(1);
    expect(done.stdout).toContain('Nothing was deleted.\nOld backups stay until a newer one is verified');
    expect(done.stdout).not.toContain('is full');
    expect(ids.filter((id) => existsSync(join(store, id)))).toEqual(ids);
  });

  it.runIf(can('mounts'))('says how to make room for verifying, if the store is full', async () => {
    smallDisk(world, store, 1024 * 1024);
    const ids = [10, 20, 30, 40].map((age) => keep(age, { isProven: false }));
    expect(() => writeFileSync(join(store, '.filler'), Buffer.alloc(2 * 1024 * 1024))).toThrow('ENOSPC');
    const { status, stdout } = await prune('--yes');
    expect(status).toBe(1);
    expect(stdout).toContain('they may be the only ones that can be restored');
    expect(stdout).toContain(`move this old backup to another disk:\n  ${join(store, ids[3] as string)}\n`);
    expect(ids.filter((id) => existsSync(join(store, id)))).toEqual(ids);
  });

  it('keeps the last backup with data of a server that was emptied, and says why', async () => {
    const [older, full] = [keep(30, { parts: [480] }), keep(20, { parts: [500] })];
    const empty = [10, 9, 8].map((age) => keep(age));
    const other = [30, 20, 10, 9, 8].map((age) => keep(age, { target: 'redis://127.0.0.1:6380', parts: [7] }));
    const dry = await prune('--days', '0', '--least', '1', '--dry-run');
    expect(dry.stdout).toMatch(
      new RegExp(`keep +${full.slice(-6)} .*verified, newer backups lack its data \\(500 keys\\)\\n`),
    );
    const done = await prune('--days', '0', '--least', '1', '--yes', '--json');
    expect(done.status).toBe(0);
    const { kept } = JSON.parse(done.stdout);
    expect(kept).toContainEqual({ id: full, because: 'newer ones lack its data', keys: 500 });
    expect([older, full, ...empty, ...other].filter((id) => existsSync(join(store, id)))).toEqual([
      full,
      empty[0],
      empty[2],
      other[4],
    ]);
  });

  it('takes whole numbers only', async () => {
    await expect(prune('--days', '7d')).rejects.toMatchObject({ code: 'cli/bad-value' });
  });
});
