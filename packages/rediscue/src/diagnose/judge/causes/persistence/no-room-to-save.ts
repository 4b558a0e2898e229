import { bytes } from '../../../../common/text/bytes.ts';
import { isAbove } from '../../../../facts/servers/info.ts';
import { defineCause, type EndpointView } from '../define.ts';
import { dataDirectory, fix, run } from '../fixes/index.ts';
import { appendOnlyOn, savesSnapshots } from '../live/index.ts';
import { diskFillers, removeFillers, showDiskUse } from './disk-fillers.ts';
import { saveFault } from './save-fault.ts';

/** What the server writes by itself, as a whole copy of its data. */
function findNextSave(at: EndpointView): 'snapshot' | 'rewrite of the append-only file' | null {
  // Where CONFIG is refused, a snapshot in its folder shows that it writes them.
  if (savesSnapshots(at) ?? Boolean(at.get('data')?.snapshot?.bytes)) return 'snapshot';
  const rewrites = appendOnlyOn(at) === true && at.config('auto-aof-rewrite-percentage') !== '0';
  return rewrites ? 'rewrite of the append-only file' : null;
}

export default defineCause({
  code: 'persistence/no-room-to-save',
  title: "The next snapshot won't fit on the disk",
  meaning:
    'Redis writes a snapshot beside the last one, so it needs that much free space. If the save fails, Redis refuses ' +
    'writes with `-MISCONF`. If a rewrite of the append-only file fails, that file grows until the disk is full.',
  detection:
    'The size of the last snapshot, scaled by the change in used memory since, is more than the free space. It is ' +
    'a warning if only the growth makes it so, or if Redis may still accept writes. Without an earlier snapshot of ' +
    'much of the data, the size is unknown. Once a save has failed, the cause is persistence/disk-full.',
  advice: 'Free some space, or enlarge the disk. The data directory needs room for two snapshots.',
  source: 'Measured with Redis 7.0.15',
  needs: ['info'],
  detect: (at) => {
    const [next, what, directory] = [at.get('data')?.nextSnapshot, findNextSave(at), dataDirectory(at)];
    if (next === undefined || what === null || directory === undefined || saveFault(at) !== null) return null;
    const { leastBytes, likelyBytes, roomBytes } = next;
    const neededBytes = likelyBytes ?? leastBytes;
    if (neededBytes <= roomBytes) {
      const isOpen = likelyBytes === null && isAbove(at.infoNumber('used_memory_dataset'), roomBytes);
      return (
        isOpen && {
          undecided: `whether the next ${what} of ${at.subject} fits into the ${bytes(roomBytes)} that are free`,
          needs: 'an earlier snapshot of this data, which shows how well it compresses',
        }
      );
    }
    const isCertain = leastBytes > roomBytes;
    const stopsWrites = savesSnapshots(at) === true && at.config('stop-writes-on-bgsave-error') !== 'no';
    const fillers = diskFillers(at);
    return {
      summary:
        `The next ${what} of ${at.subject} ${isCertain ? "won't" : 'may not'} fit on its disk: it needs about ` +
        `${bytes(neededBytes)}, and ${bytes(roomBytes)} are free in ${directory}.` +
        `${stopsWrites ? ' Redis then refuses writes.' : ''}${fillers === null ? '' : ` ${fillers}`}`,
      severity: isCertain && stopsWrites ? 'error' : 'warning',
      isUrgent: true,
      evidence: ['data', 'info', 'config'],
      remedies: [
        fillers !== null && removeFillers(at, 'check again', []),
        fix(`Enlarge that disk, or free more than ${bytes(neededBytes - roomBytes)} on it. Keep the files of Redis`),
        fix('See what fills the disk', [run('df', '-h', directory), showDiskUse(at, directory)]),
      ],
    };
  },
});
