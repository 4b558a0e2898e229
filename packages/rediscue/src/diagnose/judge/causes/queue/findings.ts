import { isPattern } from '../../../../common/redis/key-tokens.ts';
import { bytes, parseBytes } from '../../../../common/text/bytes.ts';
import { upperFirst } from '../../../../common/text/letter-case.ts';
import { duration, hourMs } from '../../../../common/time/duration.ts';
import type { Queues } from '../../../../facts/queues/queues.ts';
import { isRunning } from '../../links/apps.ts';
import { type Stall, stallsOf } from '../../links/by-queue.ts';
import type { CauseFinding, EndpointView } from '../define.ts';
import { type Action, callOnKeys, fix } from '../fixes/index.ts';
import { raiseLimit } from '../memory/raise-limit.ts';
import { raised } from '../memory/room.ts';
import { bigJobBytes, smallerJobs } from './job-size.ts';
import { keepJobs, type QueueCode, type QueueProblem, queueProblems, subjectOf, waitingText } from './rules.ts';

/** The table shows the others. */
const maxFindings = 3;

type Problem = Omit<QueueProblem, 'code' | 'headline'> & { code: QueueCode | 'queue/stalled' };

/** No rule explains it: a worker is connected, or the workers are unknown. */
function stalled({ queue, taker }: Stall, { windowMs }: Queues): Problem {
  const { workers, isBusy, library } = queue;
  const who = taker?.name ?? 'its worker';
  const isIdle = Boolean(workers) && isBusy === false;
  const subject = subjectOf(queue);
  const headline = isIdle
    ? `${taker?.name ?? 'A worker'} is connected, but takes no jobs from ${subject}`
    : `No job has left ${subject} in ${duration(windowMs ?? 0)}`;
  // Celery's workers are unknown only while one has a connection for taking tasks.
  const doubt = !isIdle && (workers || library === 'celery') ? ` Either ${who} runs a long job, or it is stuck.` : '';
  const advice = isIdle
    ? `Read the log of ${who}, and restart it`
    : `${taker ? `Read the log of ${who}` : 'Check that its worker runs'}. If it is stuck, restart it`;
  const summary = `${headline}. ${waitingText(queue)}${doubt}`;
  return {
    code: 'queue/stalled',
    queue,
    severity: 'warning',
    summary,
    advice: `${advice}. ${keepJobs(queue)}`,
    fullInMs: null,
  };
}

function problemsOf(all: Queues, stalls: readonly Stall[]): Problem[] {
  const own = queueProblems(all);
  const further = stalls.flatMap((stall): Problem | [] => {
    const { queue, isElsewhere, isFailing } = stall;
    const found = isElsewhere ? queueProblems({ ...all, queues: [queue] }) : own;
    const problem = found.find((each) => each.queue === queue && isAboutWaiting(each));
    // Another database may be another project's.
    if (problem) return isElsewhere ? { ...problem, severity: 'warning' } : [];
    return isFailing || (queue.library !== 'list' && all.windowMs !== null) ? stalled(stall, all) : [];
  });
  return [...own, ...further];
}

const isAboutWaiting = ({ code }: Problem): boolean => code !== 'queue/jobs-pile-up' && code !== 'queue/unacknowledged';

/** Null: the library's usual advice fits. It would tell people to start an app that runs already. */
function stepFor({ queue: { name, library, workers, workersListenTo }, taker, adder }: Stall): string | null {
  if (taker && !isRunning(taker.seen)) return `Start ${taker.name}`;
  if (workers !== 0 || workersListenTo.length > 0) return null;
  if (taker) return `Check that ${taker.name} is set to take \`${name}\`. If it is, read its log and restart it`;
  if (adder === undefined || !library.startsWith('bull')) return null;
  const consumer = library === 'bull' ? 'calls process()' : 'creates a Worker';
  return `Check that ${adder.name} ${consumer} for \`${name}\`, or start the app that does`;
}

/** Adds what the survey shows of the queue's apps. */
function withApps(problem: Problem, stall: Stall): Problem {
  const { queue, database, isElsewhere, taker, adder, starter, isFailing } = stall;
  const isStopped = taker !== undefined && !isRunning(taker.seen);
  const hasNoWorker = queue.workers === 0;
  const sentences = [
    problem.summary,
    isElsewhere && `The queue is in database ${database}.`,
    adder && hasNoWorker && `${adder.name} adds jobs, but takes none.`,
    isStopped && `${taker.name} should take them, but isn't running.`,
    taker && !isStopped && hasNoWorker && taker !== adder && `${taker.name} runs, but doesn't listen to this queue.`,
    starter && `${upperFirst(starter)} may start a worker later.`,
  ];
  const step = stepFor(stall);
  // Between two runs of its worker, a queue grows.
  const isExpected = starter !== undefined && (problem.fullInMs ?? hourMs) >= hourMs;
  const unlessFailing = isExpected ? 'warning' : problem.severity;
  return {
    ...problem,
    summary: sentences.filter(Boolean).join(' '),
    severity: isFailing ? 'error' : unlessFailing,
    advice: step === null ? problem.advice : `${step}. ${keepJobs(queue)}`,
  };
}

/** The findings of one rule about the queues of a server. */
export function queueFindings(at: EndpointView, code: Problem['code']): CauseFinding[] {
  const all = at.value('queues');
  if (all === undefined) return [];
  const stalls = stallsOf(at.target.project).filter((stall) => stall.at === at);
  return problemsOf(all, stalls)
    .filter((problem) => problem.code === code)
    .map((problem) => {
      const stall = stalls.find(({ queue }) => queue === problem.queue && isAboutWaiting(problem));
      return { problem: stall ? withApps(problem, stall) : problem, elsewhere: stall?.isElsewhere ? stall : null };
    })
    .sort((a, b) => Number(b.problem.severity === 'error') - Number(a.problem.severity === 'error'))
    .slice(0, maxFindings)
    .map(({ problem, elsewhere }) => {
      const { queue, summary, severity, advice } = problem;
      const which = queue.group === null ? queue.key : [queue.key, queue.group];
      if (elsewhere)
        return {
          summary,
          severity,
          queue,
          evidence: ['queues'],
          explainsNothing: true,
          remedies: fix(advice),
          which: [which, `database ${elsewhere.database}`].flat(),
        };
      const measured = at.value('keys')?.biggest.find(({ key }) => key === queue.key);
      const job = measured === undefined ? null : bigJobBytes(measured, [queue]);
      return {
        summary: job === null ? summary : `${summary} Each job takes about ${bytes(job)}.`,
        severity,
        queue,
        which,
        evidence: ['queues'],
        explainsNothing: !fillsMemory(at, problem),
        remedies: [
          fix(job === null ? advice : `${advice}. Also ${smallerJobs}`),
          gainTime(at, problem),
          inspect(at, problem),
        ],
      };
    });
}

/** The queue was seen to hold most of the data, so a big key and a full memory are its symptoms. */
function fillsMemory(at: EndpointView, { code, queue }: Problem): boolean {
  const [biggest] = at.value('keys')?.biggest ?? [];
  const data = at.infoNumber('used_memory_dataset');
  return code !== 'queue/jobs-pile-up' && biggest?.key === queue.key && data !== undefined && biggest.bytes >= data / 2;
}

function gainTime(at: EndpointView, problem: Problem): Action[] {
  const limit = at.infoNumber('maxmemory');
  const more = limit && (problem.fullInMs !== null || fillsMemory(at, problem)) ? raised(at, limit) : null;
  if (more === null) return [];
  const title = `To gain time, raise the memory limit to ${bytes(parseBytes(more) ?? 0)}`;
  return raiseLimit(at, more, title);
}

function inspect(at: EndpointView, { code, queue: { key, group, library } }: Problem): Action | null {
  if (code === 'queue/jobs-pile-up' || isPattern(key)) return null;
  // BullMQ keeps jobs with a priority apart.
  const prioritized = library === 'bullmq' && callOnKeys(at, 'ZCARD', key.replace(/wait$/, 'prioritized'));
  return group === null
    ? fix('See whether it gets shorter', [callOnKeys(at, 'LLEN', key), prioritized])
    : fix('See its consumers and their pending entries', callOnKeys(at, 'XINFO', 'CONSUMERS', key, group));
}
