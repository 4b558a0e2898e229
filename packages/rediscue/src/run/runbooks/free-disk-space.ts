import { existsSync } from 'node:fs';
import { realpath, stat, statfs } from 'node:fs/promises';
import { freemem } from 'node:os';
import { dirname, join, relative, resolve } from 'node:path';
import { isSystemError, reason } from '../../common/errors/system-error.ts';
import { usesSudo } from '../../common/os/root.ts';
import { bytes } from '../../common/text/bytes.ts';
import { printable } from '../../common/text/printable.ts';
import { quoted } from '../../common/text/quoted.ts';
import { shellLine } from '../../diagnose/judge/actions/shell.ts';
import { runnerOf } from '../../diagnose/judge/causes/fixes/runners/index.ts';
import { directive } from '../../diagnose/judge/causes/live/server.ts';
import { bloatedLogBytes } from '../../diagnose/judge/causes/persistence/bloated-log.ts';
import { diskFillers, showDiskUse } from '../../diagnose/judge/causes/persistence/disk-fillers.ts';
import { saveAgain } from '../../diagnose/judge/causes/persistence/recover.ts';
import type { EndpointView } from '../../diagnose/judge/causes/view.ts';
import { withoutPassword } from '../../diagnose/report/run-command.ts';
import { sumOfReported } from '../../facts/servers/info.ts';
import { runErrors } from '../contract/errors.ts';
import { leftoversIn, sizeOf, sizeOfAll } from '../files/leftovers.ts';
import { deleteFiles } from '../operations/delete-files.ts';
import { moveFiles } from '../operations/move-files.ts';
import { saveData } from '../operations/save-data.ts';
import { shrinkLog } from '../operations/shrink-log.ts';
import { defineRunbook, type Situation } from '../plan/runbook.ts';
import { refuseClosedData } from './steps/stopped-server.ts';

/** A server writes about so much to a disk. */
const bytesPerSecond = 100 * 1024 ** 2;

export const freeDiskSpace = defineRunbook({
  name: 'free-disk-space',
  what: 'Make room on the disk of Redis',
  fits: ['persistence/disk-full'],
  minutes: 2,
  owner: 'the maintainers of Rediscue',
  reviewed: '2026-12-21',
  parameters: {
    file: {
      what: 'A file or folder on that disk to move away. Default: temporary files of interrupted saves.',
      example: '/var/lib/redis/old.tar',
    },
    to: { what: 'A folder on another disk, for that file.', example: '/mnt/backup' },
  },
  plan: async (situation, { file, to }) => {
    const at = fullServer(situation);
    const folder = folderHere(at);
    if (file === undefined && at.get('data')?.writableByUs === false)
      throw runErrors.notPossible({ why: `you may not change files in ${folder}`, needsSudo: true });
    const saving = await savingOf(at, situation);
    const others =
      file === undefined ? await leftoversOf(at, folder) : [await fileOf(resolve(situation.project, file), folder, at)];
    const isLog = others.length === 0 && saving !== null && bloatedLogBytes(at) !== null;
    const items = isLog ? await logParts(at, folder) : others;
    if (items.length === 0) throw nothingToFree(at, folder);
    const target = to === undefined ? situation.project : resolve(situation.project, to);
    const disk = to === undefined ? "this project's disk" : printable(to);
    const hasRoom = await canTake(target, folder, sizeOfAll(items));
    if (!hasRoom && isLog && to === undefined) throw await needsOtherDisk(folder, sizeOfAll(items), situation);
    if (!hasRoom && (file !== undefined || to !== undefined))
      throw runErrors.badParameter({
        why: `${disk} has no room for ${bytes(sizeOfAll(items))}, doesn't exist, or is the full disk itself`,
        right: 'Name a folder on another disk: --set to=/mnt/backup',
      });
    if (isLog) {
      const { what, ...running } = { server: at.subject, ...saving };
      return {
        title: `Shrink the append-only file of ${at.subject}`,
        operations: [
          shrinkLog({ ...running, items, to: to === undefined ? null : target }),
          ...(what === 'snapshot' ? [saveData({ ...running, what })] : []),
        ],
        notes: [
          'If the old file has to move, writes wait for the new one. After an interruption, they wait for: ' +
            'rediscue run resume',
        ],
        caveats: growthCaveats(at, sizeOfAll(items)),
      };
    }
    const files = file === undefined ? 'temporary files of interrupted saves' : printable(file);
    const title = `${hasRoom ? 'Move' : 'Delete'} ${files}`;
    return {
      title: `Free ${bytes(sizeOfAll(items))} on the disk of ${at.subject}`,
      operations: [
        hasRoom ? moveFiles({ title, items, to: to === undefined ? null : target }) : deleteFiles({ title, items }),
        ...(saving === null ? [] : [saveData({ server: at.subject, ...saving })]),
      ],
      notes: saving === null ? ['Then start the server: rediscue run restart-redis'] : [],
    };
  },
});

/** The server whose disk is full, or the only one. */
function fullServer({ view, causes, target }: Situation): EndpointView {
  const ill = causes.filter(({ code }) => code === 'persistence/disk-full').flatMap(({ subjects }) => subjects);
  const known = view.endpoints.filter((at) => at.get('data')?.state === 'ok');
  const found =
    known.find(({ subject }) => ill.includes(subject)) ??
    (known.length === 1 ? known[0] : known.find((at) => at.isEntry));
  if (found !== undefined) return found;
  view.endpoints.forEach(refuseClosedData);
  throw runErrors.notPossible({
    why: `the data folder of ${target.fact.name} can't be seen from this machine`,
    instead: 'Run this on the machine of the server, as its user or as root.',
  });
}

/** The data folder as this machine names it: a container has its own names. */
function folderHere(at: EndpointView): string {
  const folder = runnerOf(at).pathHere(at.get('data')?.directory ?? '');
  if (folder?.startsWith('/')) return folder;
  throw runErrors.notPossible({
    why: `the data folder of ${at.subject} is inside of its container`,
    instead: 'Free space on the disk of the container engine, such as with `docker system prune`.',
  });
}

/** What to save once there is room; null if the server is down. Throws `run/not-possible` while it saves. */
async function savingOf(at: EndpointView, { tools }: Situation) {
  if (at.get('speak')?.state !== 'resp') return null;
  const info = await (await tools.server(at.subject)).info();
  const busy = ['rdb_bgsave_in_progress', 'aof_rewrite_in_progress', 'master_sync_in_progress'];
  if (busy.some((name) => info.get(name) === '1'))
    throw runErrors.notPossible({ why: `${at.subject} is saving its data now`, instead: 'Try again in a minute.' });
  const isLog = info.get('rdb_last_bgsave_status') === 'ok' && info.get('aof_enabled') === '1';
  return {
    what: isLog ? ('log' as const) : ('snapshot' as const),
    runId: info.get('run_id') ?? null,
    seconds: Math.ceil(sumOfReported(info, 'used_memory') / bytesPerSecond),
  };
}

async function leftoversOf(at: EndpointView, folder: string) {
  const manifest = at.get('data')?.appendOnly?.manifest ?? null;
  const inside = manifest === null ? null : join(folder, relative(at.get('data')?.directory ?? '', manifest));
  return leftoversIn(folder, inside).catch((error: unknown) => {
    if (!isSystemError(error)) throw error;
    throw runErrors.notPossible({ why: `can't read ${folder}: ${reason(error)}`, needsSudo: true });
  });
}

function logParts(at: EndpointView, folder: string) {
  const { directory, appendOnly } = at.get('data') ?? {};
  const paths = (appendOnly?.parts ?? []).map(({ file }) => join(folder, relative(directory ?? folder, file)));
  return Promise.all(paths.map(async (path) => ({ path, bytes: await sizeOf(path) })));
}

/**
 * The run's journal needs room, too, so it has to begin elsewhere. Many machines have one disk: their memory can hold
 * the old file, but only if the user chooses that.
 */
async function needsOtherDisk(folder: string, size: number, { project, target: { fact } }: Situation) {
  const envFile = join(project, '.env');
  const isInEnvFile = fact.sources.some(({ place }) => place && resolve(project, place.file) === envFile);
  const target = quoted(isInEnvFile ? fact.name : withoutPassword(fact.name));
  const againIn = (disk: string) =>
    `  dir=$(mktemp -d -p ${disk}) && ${existsSync(envFile) ? `cp ${quoted(envFile)} "$dir" && ` : ''}` +
    `rediscue run free-disk-space --target ${target} --project "$dir"`;
  const fitsInMemory = size < freemem() / 2 && (await canTake('/dev/shm', folder, size));
  const ways = [
    'Run this, with a folder on another disk in place of /mnt:',
    againIn('/mnt'),
    fitsInMemory && 'Or use a folder in memory. A reboot during the run then loses all data:',
    fitsInMemory && againIn('/dev/shm'),
    fact.password.set && !isInEnvFile && 'Set REDIS_PASSWORD to its password first.',
  ];
  return runErrors.notPossible({
    why: `the append-only file (${bytes(size)}) has to wait on another disk while Redis writes a smaller one`,
    instead: ways.filter(Boolean).join('\n'),
  });
}

/** Settings that let the file grow to this size again. */
function growthCaveats(at: EndpointView, size: number): string[] {
  const percentage = Number(at.config('auto-aof-rewrite-percentage'));
  const settings = [
    (percentage === 0 || percentage > 100) && 'auto-aof-rewrite-percentage=100',
    Number(at.config('auto-aof-rewrite-min-size')) > size / 2 &&
      `auto-aof-rewrite-min-size=${Math.ceil(size / 4 / 1024 ** 2)}mb`,
  ].filter((setting) => setting !== false);
  if (settings.length === 0) return [];
  return [
    `The file will fill the disk again. Let Redis rewrite it in time: rediscue config apply ${settings.join(' ')}`,
  ];
}

function nothingToFree(at: EndpointView, folder: string) {
  const show = `${usesSudo() ? 'sudo ' : ''}${shellLine(showDiskUse(at, folder))}`;
  const next =
    at.get('speak')?.state === 'resp'
      ? `save again: ${shellLine(saveAgain(at))}`
      : 'start the server: rediscue run restart-redis';
  return runErrors.notPossible({
    why: `${folder} has no temporary files of interrupted saves`,
    instead:
      `${diskFillers(at) ?? `See what fills the disk: ${show}`}\n` +
      `Delete what you don't need, and ${next}\n` +
      (at.get('speak')?.state !== 'resp' && at.get('data')?.appendOnly?.present
        ? 'If the append-only file fills the disk, stop your app, start the server, and run this again.\n'
        : '') +
      'Or move something away: rediscue run free-disk-space /path/of/file --set to=/another/disk',
  });
}

/** Throws `run/bad-parameter` for what isn't there, is on another disk, or belongs to the data. */
async function fileOf(path: string, folder: string, at: EndpointView) {
  const refuse = (why: string) =>
    runErrors.badParameter({ why: `${printable(path)} ${why}`, right: 'Name a file that Redis does not use.' });
  const found = await stat(path).catch(() => null);
  if (found === null) throw refuse("doesn't exist");
  if (found.dev !== (await stat(folder)).dev) throw refuse(`isn't on the disk of ${folder}`);
  const data = at.get('data');
  const here = (each: string) => join(folder, relative(data?.directory ?? folder, each));
  const { manifest = null, parts = [] } = data?.appendOnly ?? {};
  const own = [data?.snapshot?.file, at.get('configFile')?.file, manifest, ...parts.map(({ file }) => file)];
  for (const name of ['aclfile', 'cluster-config-file']) {
    const file = at.config(name) ?? directive(at, name);
    if (file) own.push(resolve(data?.directory ?? folder, file));
  }
  // Redis makes a new log, but doesn't start without its folder.
  const log = at.config('logfile') ?? directive(at, 'logfile');
  if (log) own.push(resolve(data?.directory ?? folder, dirname(log)));
  const isIn = (inner: string, outer: string) => !relative(outer, inner).startsWith('..');
  // A data folder is often a link to a larger disk.
  const withReal = async (...paths: string[]) => [
    ...paths,
    ...(await Promise.all(paths.map((each) => realpath(each).catch(() => each)))),
  ];
  const used = await withReal(folder, ...own.flatMap((each) => (each == null ? [] : here(each))));
  const logs = await withReal(manifest === null ? join(folder, 'appendonlydir') : dirname(here(manifest)));
  const isUsed = (name: string) => used.some((each) => isIn(each, name)) || logs.some((each) => isIn(name, each));
  if ((await withReal(path)).some(isUsed)) throw refuse('belongs to the data of Redis');
  return { path, bytes: await sizeOf(path) };
}

/** Another disk, with room for so much. */
async function canTake(target: string, full: string, size: number): Promise<boolean> {
  const [there, here] = await Promise.all([target, full].map((path) => stat(path).catch(() => null)));
  if (there == null || here == null || there.dev === here.dev) return false;
  const { bavail, bsize } = await statfs(target);
  return bavail * bsize > size * 1.1;
}
