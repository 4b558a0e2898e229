import { parseAddress } from '../../../../common/network/address.ts';
import { isOwnMachine } from '../../../../common/network/own-machine.ts';
import { dayMs } from '../../../../common/time/duration.ts';
import { namesSameRedis } from '../../../../facts/own/run-servers.ts';
import type { UnfinishedRun } from '../../../../facts/own/runs.ts';
import type { Action } from '../../actions/action.ts';
import { agedText, ageOf } from '../backup/backups.ts';
import { type CauseFinding, defineCause, type EndpointView } from '../define.ts';
import { run as command, fix } from '../fixes/index.ts';
import { keyCounts } from '../live/server.ts';

const harms = {
  data: { severity: 'error', says: 'The server has only part of its data.' },
  fewer: { severity: 'error', says: 'The server has restarted since, and still has fewer keys than before the run.' },
  unknown: { severity: 'warning', says: 'The server has restarted since, and may still have only part of its data.' },
  down: { severity: 'critical', says: "It hasn't started Redis again." },
  log: { severity: 'critical', says: "The append-only file is still on another disk. Don't start Redis without it." },
  pause: { severity: 'critical', says: 'It pauses writes until the append-only file is rewritten.' },
} as const;
type Harm = keyof typeof harms;

const stopsApp = (harm: Harm | null): boolean => harm !== null && harms[harm].severity === 'critical';
const isDown = (at: EndpointView): boolean => !at.get('connect')?.used;

/** Undefined if the server doesn't say. */
function hasRestarted({ startedAt }: UnfinishedRun, at: EndpointView): boolean | undefined {
  const seconds = at.infoNumber('uptime_in_seconds');
  return seconds === undefined ? undefined : (seconds + 2) * 1000 < ageOf(startedAt, at.nowMs);
}

/** A start may have loaded a whole snapshot, or the log of the half restore. */
const isFullAgain = (run: UnfinishedRun, at: EndpointView): boolean =>
  hasRestarted(run, at) === true && Number(keyCounts(at)?.keys) >= Number(run.wholeKeys);

/** Projects take turns at `localhost:6379`. */
const mayBeAnother = (run: UnfinishedRun, at: EndpointView): boolean =>
  run.project !== null && isOwnMachine(parseAddress(at.subject)?.host ?? 'localhost');

/** By then, somebody has probably repaired it by hand. */
const isOld = ({ state, lastAt }: UnfinishedRun, at: EndpointView): boolean =>
  state !== 'running' && ageOf(lastAt, at.nowMs) > dayMs;

/** Missing keys count at any age. Enough keys prove little at first: the app's new ones may make up the number. */
function harmToData(run: UnfinishedRun, at: EndpointView): Harm | null {
  if (isDown(at) || isFullAgain(run, at)) return null;
  const lacksKeys = Number(keyCounts(at)?.keys) < Number(run.wholeKeys);
  if (!lacksKeys && isOld(run, at)) return null;
  if (!hasRestarted(run, at)) return 'data';
  return lacksKeys && !mayBeAnother(run, at) ? 'fewer' : 'unknown';
}

function harmOf(run: UnfinishedRun, at: EndpointView): Harm | null {
  const { left, pausedId } = run;
  // The write of a diagnosis waits in a pause, and may hold up its INFO.
  if (pausedId !== null && !isDown(at) && (at.info('run_id') ?? pausedId) === pausedId) return 'pause';
  if (left === 'moved-log') return 'log';
  if (left === 'partial-data') return harmToData(run, at);
  return left === 'no-start' && isDown(at) && !isOld(run, at) ? 'down' : null;
}

function isItsServer(run: UnfinishedRun, at: EndpointView, harm: Harm | null): boolean {
  if (run.project === null) return true;
  // Each project may have a container that is called `redis`.
  if (/^(?!localhost:)[\w-]+:\d+$/.test(at.subject)) return false;
  return harm === 'fewer' || harm === 'unknown' || !(hasRestarted(run, at) ?? !stopsApp(harm));
}

function fixesFor(
  { id, project, state, isUndoing, needsSudo, left, marker }: UnfinishedRun,
  harm: Harm | null,
  at: EndpointView,
): Action[] {
  const sudo = needsSudo ? ['sudo'] : [];
  const own = (title: string, ...words: string[]) =>
    fix(title, command(...sudo, 'rediscue', ...words, ...(project === null ? [] : ['--project', project])), {
      verify: command('rediscue', 'diagnose'),
      keepsData: true,
    });
  if (state === 'running') return [own('Wait for it, and read how it ended', 'history')];
  if (harm === 'log' && isDown(at)) return [own('Copy back the append-only file', 'undo', id)];
  const accept = marker ? [fix('If the present data is what you want, say so', command(...sudo, 'rm', marker))] : [];
  if (isUndoing) return [own('Finish its undo', 'undo', id), ...accept];
  const again = left === 'partial-data' ? '. That saves the present data, and replaces it with the backup' : '';
  return [own(`Finish the run${again}`, 'run', 'resume', id), own('Undo the run', 'undo', id), ...accept];
}

function findingOf(run: UnfinishedRun, at: EndpointView): CauseFinding | null {
  const { id, title, project, state, lastAt, left, isUndoing } = run;
  const harm = harmOf(run, at);
  const ageMs = ageOf(lastAt, at.nowMs);
  const isOpen = state === 'cut-off' || (left === 'partial-data' && ageMs < 7 * dayMs && !isFullAgain(run, at));
  if ((harm === null && !isOpen) || !isItsServer(run, at, harm)) return null;
  const which = `The ${isUndoing ? 'undo of' : 'run'} ${id}${project === null ? '' : ` in ${project}`}`;
  const how = state === 'running' ? 'is still going on' : `stopped halfway, ${agedText(ageMs)} ago`;
  return {
    summary: `${which} ${how}. ${harm === null ? `Its plan: ${title}.` : harms[harm].says}`,
    which: project === null ? id : [id, project],
    evidence: 'unfinishedRuns',
    severity: harm === null || state === 'running' ? 'warning' : harms[harm].severity,
    concerns: [at.subject],
    explainsNothing: !stopsApp(harm),
    sparesApp: !stopsApp(harm),
    remedies: fixesFor(run, harm, at),
  };
}

export default defineCause({
  code: 'process/unfinished-run',
  scope: 'target',
  title: 'A run of Rediscue has not finished',
  meaning:
    'A restore, a restart or another change was killed or cancelled halfway, or is still going on. The server may ' +
    'have only part of its data, be down, or take no writes.',
  detection:
    "A journal for this server has no end, or a restore has emptied the server and didn't fill it again. Your runs " +
    'of the last week in other folders count too. A restore is an error for as long as the server has fewer keys ' +
    "than both the backup and its old data. It is only a warning if another folder's server on this machine has " +
    'restarted since, because that may be another server. So is a restart that stopped over a day ago.',
  advice: 'Continue the run, or undo it. Both save what your application has written since.',
  explains: ['process/not-running', 'process/unresponsive', 'network/nothing-listening', 'container/exited'],
  detect: ({ machine, name, endpoints, entries }) =>
    machine.get('unfinishedRuns')?.runs.map((run) => {
      const named = endpoints.filter(({ subject }) => namesSameRedis(run, { target: '', servers: [subject] }));
      const servers = named.length === 0 && namesSameRedis(run, { target: name }) ? entries : named;
      const at = servers.find((each) => harmOf(run, each) !== null) ?? servers[0];
      return at && findingOf(run, at);
    }),
});
