import { bytes } from '../../../../common/text/bytes.ts';
import { lossOfLog } from '../../../../redis/rdb/index.ts';
import { defineCause } from '../define.ts';
import { fix } from '../fixes/index.ts';
import { hurt, logPlace } from '../live/index.ts';
import { appendOnlyPath, cutAndStart } from './append-only-path.ts';
import { explainedByUnreadableData } from './consequences.ts';
import { damage, loadFault } from './load-fault.ts';

export default defineCause({
  code: 'persistence/log-truncated',
  title: 'The append-only file is cut off, and aof-load-truncated is no',
  meaning:
    'The last command in the file is incomplete, as after a power loss or a full disk. With ' +
    '`aof-load-truncated no`, the server refuses to start.',
  detection:
    'The log of the last start says that the file ends early, or a check finds the end cut off and the ' +
    'configuration has `aof-load-truncated no`.',
  advice: 'Copy the folder, then remove the incomplete end: only the last, unfinished write is lost.',
  source: 'redis.io, "Redis persistence", what should I do if my AOF gets truncated',
  needs: ['connect'],
  explains: explainedByUnreadableData,
  detect: (at) => {
    const fault = loadFault(at);
    if (fault?.code !== 'persistence/log-truncated') return null;
    const file = fault.file?.file ?? fault.event?.detail.path;
    const parts = at.get('data')?.appendOnly?.parts ?? [];
    const loss = lossOfLog(parts);
    // A damaged length in the middle looks the same to the server. Only the runbook has the time to tell them apart.
    const isUnread = loss.kind !== 'torn' && parts.some(({ state }) => state === 'not-checked');
    const end = loss.kind === 'torn' ? bytes(loss.bytes) : 'the last write';
    return {
      summary:
        `${at.subject} can't start: ${file ?? 'its append-only file'} is cut off at its end, and ` +
        'aof-load-truncated is no.',
      why: `the append-only file ends early${damage(fault)}, and aof-load-truncated is no`,
      evidence: ['data', 'log', 'configFile', 'connect'],
      where: logPlace(at, fault.event, file),
      ...hurt(at, 'critical'),
      remedies: isUnread
        ? fix('Check what a repair loses, remove the incomplete end, and start the server', [], {
            runbook: 'repair-log',
            losesData: true,
          })
        : cutAndStart(at, `Remove the incomplete end (${end}), and start the server`, appendOnlyPath(at, file)),
    };
  },
});
