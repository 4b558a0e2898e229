import { bytes } from '../../../../common/text/bytes.ts';
import { describeLoss, lossOfLog } from '../../../../redis/rdb/index.ts';
import { defineCause, type EndpointView } from '../define.ts';
import { type Action, administer, dataDirectory, edit, fix, isRootsData, run, start } from '../fixes/index.ts';
import { keepCopy } from '../fixes/keep-file.ts';
import { hurt, logPlace } from '../live/index.ts';
import { appendOnlyPath, cutAndStart } from './append-only-path.ts';
import { explainedByUnreadableData } from './consequences.ts';
import { startWithDataLeft } from './data-left.ts';
import { isInContainer, restoreInContainer } from './in-container.ts';
import { damage, hasRepeatedKey, isInNewerFormat, type LoadFault, loadFault } from './load-fault.ts';
import { restoreBackup } from './recover.ts';

/** Describes the file's damage: `is damaged at byte 4711`. */
function stateOf(fault: LoadFault, isGone: boolean, zeros: number): string {
  if (isGone) return 'is missing, but the manifest names it';
  return zeros > 0 ? `ends in ${bytes(zeros)} of zeros, as after a power cut` : `is damaged${damage(fault)}`;
}

/** Only the list of files is wrong, and redis-check-aof can't read them without it. */
const isListWrong = ({ event, file }: LoadFault): boolean =>
  file === undefined ? event?.kind === 'aof-manifest-bad' : file.version === 'manifest' && file.state === 'damaged';

/** `redis-check-aof --fix` only cuts the commands of the last file. */
const isBeyondTool = (at: EndpointView, { file }: LoadFault): boolean =>
  file !== undefined &&
  (file.isInSnapshot || file !== at.get('data')?.appendOnly?.parts.findLast(({ version }) => version !== 'manifest'));

const correctList = (at: EndpointView, manifest: string): Action =>
  fix(
    `List each file once in ${manifest}: the base file, then the others by their numbers. Then start the server`,
    [edit({ file: manifest }), start(at)],
    { runbook: 'repair-log', needsRoot: isRootsData(at) },
  );

/** `lost`: what the repair loses, as a clause. */
const inContainer = (at: EndpointView, lost: string | null): (Action | null)[] => [
  lost === null
    ? fix('Remove the zeros, and start the container', [], { runbook: 'repair-log' })
    : fix(`Keep what can be read, and start the container (${lost})`, [], { runbook: 'repair-log', losesData: true }),
  restoreInContainer(at),
];

export default defineCause({
  code: 'persistence/log-corrupt',
  title: 'The append-only file is damaged, so the server does not start',
  meaning:
    'A part of the append-only file is missing, or is damaged before its end. The server refuses to start ' +
    "rather than skip what it can't read. If the damage is in a length, it may take the rest of the file for an " +
    'unfinished write, and drop it.',
  detection:
    'The log of the last start reports a bad file format, an unknown command or a bad manifest, or a check finds ' +
    'damage before the end of the last file. If only the end is cut off, that is `persistence/log-truncated`.',
  advice:
    'Copy the whole folder first. `redis-check-aof --fix` removes everything after the damage. Before you ' +
    'accept that loss, compare it with the newest backup or replica.',
  source: 'redis.io, "Redis persistence", what should I do if my AOF gets corrupted',
  needs: ['connect'],
  explains: explainedByUnreadableData,
  detect: (at) => {
    const fault = loadFault(at);
    if (fault?.code !== 'persistence/log-corrupt') return null;
    const { repair, copy } = appendOnlyPath(at, fault.file?.file ?? fault.event?.detail.path);
    const file =
      fault.file?.file ??
      fault.event?.detail.path ??
      `the append-only file in ${dataDirectory(at) ?? 'its data directory'}`;
    const loss = lossOfLog(at.get('data')?.appendOnly?.parts ?? []);
    const lost = describeLoss(loss);
    const isGone = fault.file?.state === 'missing';
    // redis-check-aof finds nothing wrong with it.
    const isRepeated = hasRepeatedKey(fault);
    const isList = isListWrong(fault);
    const isNewer = !isList && isInNewerFormat(at, fault);
    const putBack = `Put ${file} back from a backup, or copy the data of a replica`;
    // For a newer format, the runbook only has a plan if there is a replica.
    const replace = fix(putBack, [], { runbook: 'repair-log', needsRoot: isRootsData(at) });
    const zeros = loss.kind === 'zeros' ? loss.bytes : 0;
    const state = stateOf(fault, isGone, zeros);
    const backup = restoreBackup(at);
    const unharmed = fault.file?.looksTorn ? ' without losing writes' : '';
    const alsoGone = loss.missing !== null && !isGone ? `, and ${loss.missing} is missing` : '';
    return {
      summary:
        `${at.subject} ${fault.isLive ? "still runs, but can't start again" : "can't start"}${unharmed}: ` +
        `${file} ${state}${alsoGone}.${zeros > 0 ? ' A repair keeps all that is left.' : ''}`,
      why: `the append-only file ${isGone ? 'is incomplete' : state}, so the server can't start${unharmed}`,
      evidence: ['data', 'log', 'connect'],
      where: logPlace(at, fault.event, fault.file?.file ?? fault.event?.detail.path),
      ...(fault.isLive ? { severity: 'error' } : hurt(at, 'critical')),
      remedies: fault.isLive
        ? [
            fix(
              'Write a new append-only file from memory. A copy of the damaged one is kept',
              administer(at, 'BGREWRITEAOF'),
              { verify: run('redis-check-aof', repair), save: [keepCopy(copy, 'damaged')] },
            ),
          ]
        : [
            isList && correctList(at, repair),
            !isList &&
              !isGone &&
              !isRepeated &&
              !isNewer &&
              (isBeyondTool(at, fault)
                ? fix(`Keep what can be read, and start the server (${lost})`, [], {
                    runbook: 'repair-log',
                    needsRoot: isRootsData(at),
                    ...(zeros > 0 ? { keepsData: true } : { losesData: true }),
                  })
                : cutAndStart(
                    at,
                    zeros > 0
                      ? 'Remove the zeros, and start the server'
                      : `Cut the file at the damage, and start the server (${lost})`,
                    { repair, copy },
                    zeros > 0 ? { keepsData: true } : {},
                  )),
            backup &&
              fix('Restore the newest backup, and start the server. What was written after it is lost', backup, {
                runbook: 'restore-backup',
              }),
            isGone && startWithDataLeft(at, copy),
            (isGone || isRepeated) && !backup && fix(putBack),
            isNewer && !isRepeated && replace,
            !isList && fix('See how much of it can be read', run('redis-check-aof', repair)),
          ],
      ...(!fault.isLive &&
        isInContainer(at) && {
          remedies: isNewer ? [restoreInContainer(at), replace] : inContainer(at, zeros > 0 ? null : lost),
        }),
    };
  },
});
