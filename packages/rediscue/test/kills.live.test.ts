import { copyFileSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { eventually, type Server, seeded, serverBinary, startServer, World } from '../../../testbed/index.ts';
import { manifestOf, newId, timeOf, verificationOf } from '../src/data/backup/catalogue/identity.ts';
import { findBackup, listBackups } from '../src/data/backup/catalogue/index.ts';
import { sealed } from '../src/data/backup/format/manifest.ts';
import { sweep } from '../src/data/backup/format/objects.ts';
import { type BackupStore, openStore } from '../src/data/backup/stores/index.ts';
import { verifyBackup } from '../src/data/backup/verify.ts';
import { findServerProgram } from '../src/stack/files/server-program.ts';
import { rediscue, runCommand } from './run.ts';

/** `BACKUP_KILLS=100 BACKUP_SEED=7` kills each command more often, at other points. */
const kills = Number(process.env.BACKUP_KILLS ?? 1);
const random = seeded(Number(process.env.BACKUP_SEED ?? 1));
const timeout = 60_000 + kills * 60_000;
const { signal } = new AbortController();

let world: World;
let source: Server;
let url: string;
let folder: string;
let store: BackupStore;
let program: string;
/** A backup that is proven, and a digest of all that it holds. */
let good: string;
let saved: string;

beforeAll(async () => {
  world = new World();
  source = await startServer(world);
  url = `redis://127.0.0.1:${source.port}`;
  folder = join(world.folder, 'store');
  store = await openStore(folder, {});
  program = (await findServerProgram(serverBinary)).path;
  await source.call('DEBUG', 'POPULATE', '20000', 'key', '200');
  saved = await digestOf(source);
  good = JSON.parse((await run(['backup', 'create', url, '--store', folder, '--json'])).stdout).id;
  await verify(good);
});
afterAll(() => world.end());

const environment = () => ({ TMPDIR: world.folder });
const run = async (args: string[]) => {
  const ended = await runCommand(world, args, { environment: environment() });
  expect(ended.stderr).toBe('');
  return ended;
};
const digestOf = async (server: Server) => String(await server.call('DEBUG', 'DIGEST'));
const verify = async (id: string) =>
  verifyBackup({
    readable: { store, decrypt: null },
    backup: await findBackup(store, id, signal),
    program,
    scratch: world.folder,
    onStep: () => undefined,
    signal,
  });

/** How long a command takes here and now, by its name. */
const durations = new Map<string, number>();

/** Runs a command, and kills it at any moment of its life. */
async function cutOff(args: string[]): Promise<void> {
  const name = args.slice(0, 2).join(' ');
  const ms = durations.get(name) ?? 3000;
  const ended = await rediscue(world, args, {
    environment: environment(),
    during: async (pid) => {
      await sleep(random(Math.ceil(ms * 1.1)));
      try {
        process.kill(pid, 'SIGKILL');
      } catch {
        // It was done before.
      }
    },
  });
  expect(ended.stderr).toBe('');
  if (ended.status === 0) durations.set(name, ended.ms);
}

/** Everything that is listed as good can be restored, and nothing is listed as damaged. */
async function expectGood(known: Set<string>): Promise<void> {
  const { backups, damaged } = await listBackups(store, signal);
  expect(damaged).toEqual([]);
  for (const { manifest } of backups) {
    if (!known.has(manifest.id)) await verify(manifest.id);
    known.add(manifest.id);
  }
}

it('create leaves a whole backup or none', { timeout }, async () => {
  const known = new Set([good]);
  for (let kill = 0; kill < kills; kill += 1) {
    await cutOff(['backup', 'create', url, '--store', folder, '--json']);
    await expectGood(known);
  }
});

it('restore leaves a folder with the old data or the new', { timeout }, async () => {
  for (let kill = 0; kill < kills; kill += 1) {
    const server = await startServer(world, { config: { appendonly: random(2) === 0 ? 'yes' : 'no' } });
    await server.call('SET', 'earlier', String(kill));
    const earlier = await digestOf(server);
    await server.call('SAVE');
    await server.stop();
    const data = join(server.folder, 'data');
    await cutOff(['backup', 'restore', good, '--store', folder, '--dir', data, '--yes', '--json']);
    await server.start();
    await eventually('it has loaded', async () => /\nloading:0/.test(String(await server.call('INFO', 'persistence'))));
    expect([earlier, saved]).toContain(await digestOf(server));
    await server.stop('SIGKILL');
    rmSync(server.folder, { recursive: true });
  }
});

it('restore to a running server keeps what it held, and can be begun again', { timeout }, async () => {
  const server = await startServer(world);
  const to = [
    'backup',
    'restore',
    good,
    '--store',
    folder,
    '--to',
    `redis://127.0.0.1:${server.port}`,
    '--yes',
    '--json',
  ];
  const known = new Set([good]);
  for (let kill = 0; kill < kills; kill += 1) {
    await server.call('FLUSHALL');
    await server.call('SET', 'earlier', String(kill));
    const earlier = await digestOf(server);
    await cutOff(to);
    await expectGood(known);
    // Nothing is taken away before it is saved.
    const { backups } = await listBackups(store, signal);
    const kept = backups.find(({ manifest }) => manifest.incident && manifest.target.endsWith(`:${server.port}`));
    if ((await digestOf(server)) !== earlier) expect(kept?.verified).toMatchObject({ keys: 1 });
  }
  await run([...to, '--no-backup']);
  expect(await digestOf(server)).toBe(saved);
  await eventually('no scratch folder is left', () =>
    readdirSync(world.folder).every((name) => !name.startsWith('rediscue-')),
  );
});

it('prune leaves whole backups, and the newest that is proven', { timeout }, async () => {
  const { manifest } = await findBackup(store, good, signal);
  for (let kill = 0; kill < kills; kill += 1) {
    for (let day = 2; day < 32; day += 1) {
      const createdAt = new Date(Date.now() - day * 86_400_000);
      const id = newId(createdAt, false);
      const moved = <T extends { file: string }>(stored: T): T => ({ ...stored, file: stored.file.replace(good, id) });
      mkdirSync(join(folder, id));
      for (const { file } of [...manifest.shards, ...manifest.extras])
        copyFileSync(join(folder, file), join(folder, file.replace(good, id)));
      const older = {
        ...manifest,
        id,
        createdAt: createdAt.toISOString(),
        shards: manifest.shards.map(moved),
        extras: manifest.extras.map(moved),
      };
      writeFileSync(join(folder, manifestOf(id)), JSON.stringify(sealed(older)));
      writeFileSync(join(folder, verificationOf(id)), readFileSync(join(folder, verificationOf(good))));
    }
    const prune = ['backup', 'prune', '--store', folder, '--days', '1', '--least', '1', '--yes', '--json'];
    await cutOff(prune);
    const { backups, damaged } = await listBackups(store, signal);
    expect(damaged).toEqual([]);
    expect(backups.map((each) => each.manifest.id)).toContain(good);
    await run(prune);
    // This test's old backups have new files, which a sweep leaves alone for a day: they may be a copy in progress.
    await sweep(store, signal, new Date(Date.now() + 2 * 86_400_000));
    // What the killed one began is swept up; an empty folder may stay of it.
    const isOld = (name: string) => Date.now() - (timeOf(name)?.getTime() ?? 0) > 5 * 86_400_000;
    const left = readdirSync(folder).filter(
      (name) => timeOf(name) !== null && isOld(name) && readdirSync(join(folder, name)).length > 0,
    );
    const weekly = (await listBackups(store, signal)).backups.map((each) => each.manifest.id).filter(isOld);
    expect(left.toSorted()).toEqual(weekly.toSorted());
    expect(weekly.length).toBeLessThanOrEqual(4);
  }
});
