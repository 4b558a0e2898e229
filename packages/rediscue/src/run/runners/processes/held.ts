import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import { bytes } from '../../../common/text/bytes.ts';
import { plural } from '../../../common/text/plural.ts';
import { until } from '../../../common/time/wait.ts';
import { diskOf } from '../../../data/backup/sources/server-disk.ts';
import { infoNumber } from '../../../facts/servers/info.ts';
import { text, totalKeys } from '../../../redis/index.ts';
import { runErrors } from '../../contract/errors.ts';
import type { Loss, Way } from '../../plan/operation.ts';
import type { PlannedStart } from '../../plan/start.ts';
import { redisCli, redisCliFor } from '../../servers/by-hand.ts';
import type { RunServer } from '../../servers/server.ts';
import { steadily } from '../../servers/steadily.ts';
import type { Tools } from '../../servers/tools.ts';
import { untilLogged } from '../../servers/until-logged.ts';
import type { StartData } from './start-data.ts';

const saveMs = 600_000;

/** Keys, and how many of them expire. */
export type Held = {
  /** Null: the server doesn't say, so it may have some. */
  keys: number | null;
  expiring: number;
};

/** `12 keys`, for a sentence about what is saved or lost. */
export const heldText = ({ keys }: Held): string => (keys === null ? 'its keys' : plural(keys, 'key'));

export async function heldBy(server: RunServer): Promise<Held> {
  const databases = await server.usedDatabases();
  return {
    keys: totalKeys(databases),
    expiring: (databases ?? []).reduce((sum, { expires }) => sum + (expires ?? 0), 0),
  };
}

/**
 * Makes sure that a server has all its data again after a restart: one that saves nothing by itself saves a snapshot
 * now, and another one when it stops. `loadsLog`: whether the next start loads the append-only file, which its file may
 * have changed; null: as now. Throws `run/not-possible` if it can't.
 */
export async function keepData(
  server: RunServer,
  tools: Pick<Tools, 'signal' | 'progress'> & Partial<Pick<Tools, 'target'>>,
  loadsLog: boolean | null = null,
): Promise<Held> {
  const now = await heldBy(server);
  const info = await server.info();
  const refuse = (why: string, more = '') =>
    runErrors.notPossible({
      why: `${server.name} can't save its data: ${why}. A restart would lose ${heldText(now)}`,
      instead: `Back it up first: rediscue backup create${more}`,
    });
  const isLogged = info.get('aof_enabled') === '1';
  if (!isLogged && loadsLog === true) {
    // It would start without its snapshot, and load an old append-only file if there is one.
    await server.call('CONFIG', 'SET', 'appendonly', 'yes');
    const failure = await untilLogged(server, tools);
    if (failure === null) return now;
    await server.call('CONFIG', 'SET', 'appendonly', 'no');
    throw refuse(failure);
  }
  if (isLogged && loadsLog !== false) {
    if (info.get('aof_last_write_status') === 'err') throw refuse('the last write to the append-only file failed');
    return now;
  }
  if (now.keys === 0) {
    await keepEmpty(server, info, tools.target);
    return now;
  }
  tools.progress(`${server.name} saves ${heldText(now)}`);
  const isOver = async () => (await server.info()).get('rdb_bgsave_in_progress') === '0';
  await until(isOver, saveMs, tools);
  // After a failed save, it would refuse all writes.
  const disk = await diskOf(await server.info(), (commands) => server.all(commands));
  if (disk !== null && disk.grownBytes > disk.freeBytes)
    throw refuse(
      `its disk has ${bytes(disk.freeBytes)} free, and a snapshot needs about ${bytes(disk.grownBytes)}`,
      '\nThen free some space. If you know that it needs less, run BGSAVE, and try again.',
    );
  await server.call('BGSAVE');
  if (!(await until(isOver, saveMs, tools))) throw refuse('it takes too long');
  if ((await server.info()).get('rdb_last_bgsave_status') !== 'ok') throw refuse('its log says why');
  // Without save points it would stop without saving. They come last: with them, a failed save stops all writes.
  if ((await server.setting('save')) === '') await server.call('CONFIG', 'SET', 'save', '3600 1');
  return now;
}

/** Without save points, a server that was emptied would start with the keys of its last snapshot. */
async function keepEmpty(
  server: RunServer,
  info: ReadonlyMap<string, string>,
  target?: Tools['target'],
): Promise<void> {
  // Redis 6.2 has neither.
  const [keys, saves] = ['rdb_last_load_keys_loaded', 'rdb_saves'].map((field) => infoNumber(info, field));
  if (keys === 0 && saves === 0) return;
  if (info.get('rdb_changes_since_last_save') === '0' || info.get('role') !== 'master') return;
  if ((await server.setting('save')) !== '') return;
  const calls = await server.call('INFO', 'commandstats');
  const save = target ? redisCliFor(target, server.name, 'SAVE') : redisCli(server.name, 'SAVE');
  // If a flush was a mistake, the snapshot may be the only copy.
  if (!/cmdstat_flush(all|db):calls=[1-9]/.test(text(calls) ?? '')) await server.call('SAVE');
  else if (keys || saves)
    throw runErrors.notPossible({
      why:
        `${server.name} was flushed, and would load its old snapshot. ` +
        `Copy that file if you need its keys, then empty it too: ${save}`,
      instead: null,
    });
}

/** `mayBeOlder`: an old file counts even before the server's first save. */
type FileTimes = { mtimeMs: number; ctimeMs: number; mayBeOlder?: boolean };

async function timesHere(path: string): Promise<FileTimes | null> {
  const found = await stat(path).catch(() => null);
  return found?.isFile() ? found : null;
}

/** The snapshot of a server, if somebody else has put it there: as people do to restore one. */
export async function foreignSnapshot(server: RunServer, timesOf = timesHere): Promise<string | null> {
  const { folder, file } = await server.savePlace();
  const path = join(folder, file);
  const found = await timesOf(path);
  const info = await server.info();
  const savedAt = infoNumber(info, 'rdb_last_save_time');
  // A replica gets this file from its primary. Before 7.0, only the second ID shows that a server was one.
  const received = info.get('total_net_repl_input_bytes') ?? info.get('master_replid2') ?? '';
  const isOwn = info.get('role') !== 'master' || /[^0]/.test(received) || info.get('rdb_bgsave_in_progress') === '1';
  if (found === null || savedAt === undefined || isOwn || found.ctimeMs / 1000 < savedAt + 2) return null;
  // `mv` and `cp -p` keep the old time, and so does `chown`. Until its first save, a server's own file is old too.
  const laterSeconds = found.mtimeMs / 1000 - savedAt;
  const isOlder = found.mayBeOlder ? laterSeconds < -2 : laterSeconds < -60 && infoNumber(info, 'rdb_saves');
  return laterSeconds > 2 || isOlder ? path : null;
}

type StartInput = {
  server: string | null;
  replicas?: readonly string[];
  data?: StartData;
  hidden?: { log?: true; file?: string };
  log?: string | null;
  unit?: PlannedStart['unit'];
  engine?: string;
  id?: string;
};

/** Replicas copy what a primary has loaded. The undo stops a server that the app has written to since. */
export function lossByStart(input: StartInput, way: Way): Loss {
  const { server, replicas = [], data, hidden, engine, id, log, unit } = input;
  const place = {
    ...(data && { files: data }),
    ...(log && { log }),
    ...(unit && { unit }),
    ...(hidden?.file && { loginFile: hidden.file }),
    ...(engine && id && { container: { engine, id } }),
  };
  if (way === 'do')
    return {
      keys: replicas.map((each) => ({ server: each, by: 'copying', source: null, isUp: true })),
      ...(server !== null && { start: { server, ...place, replacesLog: hidden?.log === true } }),
    };
  return server === null ? { keys: 'unknown', gone: unsavedInContainer } : { keys: [{ server, by: 'stopping' }] };
}

export const unsavedInContainer = 'what the container had only in memory';

/** Waits until a server has loaded its data. False if that takes too long. */
export const loaded = (name: string, tools: Tools): Promise<boolean> =>
  until(() => steadily(name, tools, async (server) => (await server.info()).get('loading') !== '1'), saveMs, tools);

/** Waits until a server has loaded its data. Returns what is wrong with it; null if nothing is. */
export async function lostData(name: string, before: Held | null, tools: Tools): Promise<string | null> {
  if (!(await loaded(name, tools))) return `${name} is still loading its data`;
  const { keys } = await steadily(name, tools, heldBy);
  return before?.keys != null && keys === 0 && before.keys > before.expiring
    ? `${name} had ${plural(before.keys, 'key')} before, and has none now`
    : null;
}
