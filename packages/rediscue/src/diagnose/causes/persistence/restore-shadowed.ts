import { numberText } from '../../../common/number-text.ts';
import { defineCause, type EndpointView } from '../define.ts';
import { dataOf, fileOf } from '../example-servers.ts';
import { call, fix, isRootsData, run } from '../fixes/index.ts';
import { keyCounts } from '../live/index.ts';
import { appendOnlyPath } from './append-only-path.ts';
import { startOnSnapshot } from './recover.ts';

/** Files of a start are made within this many milliseconds of it. */
const startSlackMs = 5000;

const timeOf = (iso: string | null | undefined): number | undefined =>
  iso == null || Number.isNaN(Date.parse(iso)) ? undefined : Date.parse(iso);

/** Keys that were deleted or expired since the start: this many may be missing although the snapshot was loaded. */
function gone(at: EndpointView): number {
  const calls = (command: string) => Number(/calls=(\d+)/.exec(at.info(`cmdstat_${command}`) ?? '')?.[1] ?? 0);
  const [expired, evicted] = [at.infoNumber('expired_keys'), at.infoNumber('evicted_keys')];
  if (expired === undefined || evicted === undefined) return Number.POSITIVE_INFINITY;
  if (calls('flushall') + calls('flushdb') + calls('swapdb') > 0) return Number.POSITIVE_INFINITY;
  return (
    expired +
    evicted +
    calls('del') +
    calls('unlink') +
    calls('getdel') +
    calls('rename') +
    calls('eval') +
    calls('evalsha')
  );
}

export default defineCause({
  code: 'persistence/restore-shadowed',
  title: 'A snapshot was ignored, because the append-only file is on',
  meaning:
    'With `appendonly yes`, the server loads only its append-only file, and starts empty if there is none. ' +
    'If you put a snapshot there to restore it, the server does not read it, and the next save overwrites it.',
  detection:
    'The append-only file is on, and a snapshot from before the start has keys that the server does not ' +
    'have. Either that start created an empty append-only file, or the snapshot is newer than everything ' +
    'that the server loaded. Keys that have expired or were deleted since then do not count.',
  advice:
    'Copy the snapshot before a save overwrites it. Start once with `appendonly no`, so that the server ' +
    'loads it. Then turn on the append-only file while the server runs.',
  source: 'redis.io, "Redis persistence"; measured on 7.0.15',
  needs: ['info'],
  detect: (at) => {
    const data = at.get('data');
    const uptime = at.infoNumber('uptime_in_seconds');
    const live = keyCounts(at)?.keys;
    const snapshot = data?.snapshot;
    if (
      at.info('aof_enabled') !== '1' ||
      at.info('loading') === '1' ||
      uptime === undefined ||
      live === undefined ||
      !snapshot ||
      snapshot.state !== 'ok' ||
      !data?.appendOnly
    )
      return null;
    const startMs = at.nowMs - uptime * 1000;
    const savedMs = timeOf(snapshot.modifiedAt);
    const keys = snapshot.keys;
    if (keys === null || savedMs === undefined || savedMs > startMs + 1000 || keys - live <= gone(at)) return null;
    const isCounted = Object.keys(at.value('info') ?? {}).some((field) => field.startsWith('cmdstat_'));
    const { parts } = data.appendOnly;
    const base = parts.find(({ file }) => /\.1\.base\./.test(file));
    const madeMs = timeOf(base?.modifiedAt);
    // A snapshot that was written after the log began is one of its own data, even where the server was started twice
    // in a row.
    const isOfThisStart = madeMs !== undefined && Math.abs(madeMs - startMs) <= startSlackMs && savedMs <= madeMs;
    const bornEmpty = base !== undefined && isOfThisStart && (base.keys ?? (base.bytes < 256 ? 0 : 1)) === 0;
    const loaded = parts.map((part) => timeOf(part.modifiedAt));
    const newer =
      isCounted &&
      parts.length > 0 &&
      keys - live > keys / 2 &&
      loaded.every((each) => each !== undefined && each < savedMs);
    if (!bornEmpty && !newer) return null;
    const kept = `${snapshot.file}.keep`;
    const log = appendOnlyPath(at, undefined).copy;
    // A save point may overwrite it until the server is down. The files of a container are then out of reach.
    const isReachable = !snapshot.file.startsWith('/proc/');
    const load = startOnSnapshot(at, ...(isReachable ? [run('cp', '-p', kept, snapshot.file)] : []));
    return {
      summary:
        `${snapshot.file} has ${numberText(keys)} keys that the server of ${at.subject} did not load (it ` +
        `has ${numberText(live)}): with the append-only file on, Redis starts without the snapshot.`,
      evidence: ['data', 'info'],
      where: { file: snapshot.file },
      remedies: [
        ...(load === null
          ? [
              fix(
                'Copy the snapshot first: a normal stop overwrites it. Stop the server with SHUTDOWN NOSAVE, and ' +
                  `start it once with \`appendonly no\`, so that it loads ${snapshot.file}. Then turn the ` +
                  'append-only file on again while the server runs',
                [],
                { verify: call(at, 'DBSIZE'), save: [run('cp', '-p', snapshot.file, kept)] },
              ),
            ]
          : [
              fix(
                'Load the snapshot. It replaces what was written since the last start; a copy of that is kept',
                load,
                {
                  verify: call(at, 'DBSIZE'),
                  save: [run('cp', '-p', snapshot.file, kept), run('cp', '-a', log, `${log}.before-restore`)],
                  runbook: 'repair-snapshot',
                  needsRoot: isRootsData(at),
                },
              ),
            ]),
        fix('Copy the snapshot before the next save overwrites it', run('cp', '-p', snapshot.file, kept), {
          verify: run('redis-check-rdb', kept),
        }),
      ],
    };
  },
  examples: {
    bad: [
      {
        name: 'turned on with a flag, beside an existing snapshot',
        facts: {
          info: { value: { uptime_in_seconds: '600', db0: 'keys=3,expires=0,avg_ttl=0', expired_keys: '0' } },
          data: dataOf({
            snapshot: fileOf({ modifiedAt: '2026-11-20T09:30:00.000Z' }),
            appendOnly: {
              present: true,
              manifest: '/var/lib/redis/appendonlydir/appendonly.aof.manifest',
              parts: [
                fileOf({
                  file: '/var/lib/redis/appendonlydir/appendonly.aof.1.base.rdb',
                  bytes: 89,
                  keys: 0,
                  modifiedAt: '2026-11-20T09:50:00.000Z',
                }),
              ],
            },
          }),
        },
      },
      {
        name: 'restored beside an older append-only file',
        facts: {
          info: {
            value: {
              uptime_in_seconds: '60',
              db0: 'keys=20,expires=0,avg_ttl=0',
              expired_keys: '0',
              cmdstat_get: 'calls=9,usec=90',
            },
          },
          data: dataOf({
            snapshot: fileOf({ modifiedAt: '2026-11-20T09:30:00.000Z' }),
            appendOnly: {
              present: true,
              manifest: null,
              parts: [
                fileOf({
                  file: '/var/lib/redis/appendonly.aof',
                  bytes: 2000,
                  keys: null,
                  modifiedAt: '2026-11-19T09:30:00.000Z',
                }),
              ],
            },
          }),
        },
      },
    ],
    good: [
      {
        name: "the server's own snapshot of its current data",
        facts: {
          data: dataOf({
            appendOnly: {
              present: true,
              manifest: null,
              parts: [
                fileOf({
                  file: '/var/lib/redis/appendonlydir/appendonly.aof.1.base.rdb',
                  bytes: 89,
                  keys: 0,
                  modifiedAt: '2026-11-10T10:00:00.000Z',
                }),
              ],
            },
          }),
        },
      },
      {
        name: 'two starts within seconds, a save in between, and many keys deleted since',
        facts: {
          info: { value: { uptime_in_seconds: '600', db0: 'keys=20,expires=0,avg_ttl=0', expired_keys: '0' } },
          data: dataOf({
            snapshot: fileOf({ modifiedAt: '2026-11-20T09:49:59.000Z' }),
            appendOnly: {
              present: true,
              manifest: '/var/lib/redis/appendonlydir/appendonly.aof.manifest',
              parts: [
                fileOf({
                  file: '/var/lib/redis/appendonlydir/appendonly.aof.1.base.rdb',
                  bytes: 89,
                  keys: 0,
                  modifiedAt: '2026-11-20T09:49:58.000Z',
                }),
                fileOf({
                  file: '/var/lib/redis/appendonlydir/appendonly.aof.1.incr.aof',
                  version: 'incr',
                  keys: null,
                  modifiedAt: '2026-11-20T09:49:59.500Z',
                }),
              ],
            },
          }),
        },
      },
      {
        name: 'all data was deleted since',
        facts: {
          info: {
            value: { uptime_in_seconds: '600', db0: 'keys=3,expires=0,avg_ttl=0', cmdstat_flushall: 'calls=1,usec=90' },
          },
          data: dataOf({
            snapshot: fileOf({ modifiedAt: '2026-11-20T09:30:00.000Z' }),
            appendOnly: {
              present: true,
              manifest: null,
              parts: [
                fileOf({
                  file: '/var/lib/redis/appendonlydir/appendonly.aof.1.base.rdb',
                  bytes: 89,
                  keys: 0,
                  modifiedAt: '2026-11-20T09:50:00.000Z',
                }),
              ],
            },
          }),
        },
      },
      {
        name: 'an old snapshot beside an append-only file in daily use',
        facts: {
          info: { value: { uptime_in_seconds: '864000', db0: 'keys=30,expires=0,avg_ttl=0', expired_keys: '0' } },
          data: dataOf({
            snapshot: fileOf({ modifiedAt: '2026-01-01T00:00:00.000Z' }),
            appendOnly: {
              present: true,
              manifest: null,
              parts: [
                fileOf({
                  file: '/var/lib/redis/appendonlydir/appendonly.aof.7.base.rdb',
                  keys: 30,
                  modifiedAt: '2026-10-01T00:00:00.000Z',
                }),
              ],
            },
          }),
        },
      },
    ],
  },
});
