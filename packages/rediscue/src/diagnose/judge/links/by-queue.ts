// What a server's queues show: jobs that wait, while none runs and none leaves.
import { isBlockingPop } from '../../../common/redis/blocking-commands.ts';
import { plural } from '../../../common/text/plural.ts';
import { duration, minuteMs } from '../../../common/time/duration.ts';
import type { Link } from '../../../facts/diagnosis/link.ts';
import { type QueueLibrary, shortQueueLabel } from '../../../facts/queues/queue-names.ts';
import type { Queue } from '../../../facts/queues/queues.ts';
import { mayBeStalled, overdueMs } from '../../../facts/queues/waiting-jobs.ts';
import { type Client, clientsAt } from '../causes/app/app-clients.ts';
import type { EndpointView, ProjectView } from '../causes/view.ts';
import { isRunning, isSubject, type LinkedApp, linkedApps } from './apps.ts';

/** A queue whose jobs nobody takes. */
export interface Stall {
  at: EndpointView;
  queue: Queue;
  database: number;
  /** It is in another database than the one that was checked. */
  isElsewhere: boolean;
  /** The app that should take its jobs. */
  taker: LinkedApp | undefined;
  /** A running app that has added some of them. */
  adder: LinkedApp | undefined;
  /** What may start a worker later: `a cron job in /etc/cron.d/shop`. */
  starter: string | undefined;
  isFailing: boolean;
}

/** The table of queues shows the others. */
const maxLinks = 3;
/** A worker may need this long to connect again, or to report its job. */
const stuckMs = minuteMs;

/** The system gives the start of a process only so exactly. */
const startErrorMs = 1000;

const workerCommands: Readonly<Partial<Record<QueueLibrary, RegExp>>> = {
  celery: /celery.*\bworker\b/,
  rq: /\brq ?worker/,
  sidekiq: /\bsidekiq\b/,
  laravel: /queue:(?:work|listen)|\bhorizon\b/,
};
const workerName = /worker|consumer|sidekiq|horizon|celery(?!.?(?:beat|flower))/i;

/** The last command of a connection that has added a job. */
const addCommands: Readonly<Record<QueueLibrary, RegExp>> = {
  bullmq: /^(?:eval|exec)/,
  bull: /^(?:eval|exec)/,
  laravel: /^eval/,
  asynq: /^eval/,
  stream: /^xadd/,
  sidekiq: /^(?:lpush|exec)/,
  celery: /^lpush/,
  rq: /^(?:rpush|exec)/,
  list: /^[lr]push/,
};

function standsStill(queue: Queue): boolean {
  const { library, workers, outPerSecond: out, growthPerSecond: growth } = queue;
  if (!mayBeStalled(queue) || out || (growth ?? 0) < 0) return false;
  // The lists of Celery's priorities are only counted.
  return out === 0 || workers === 0 || (library === 'celery' && growth !== null);
}

const clientsIn = ({ seen }: LinkedApp, at: EndpointView, database: number): Client[] =>
  clientsAt(seen, at).filter((each) => (each.database ?? database) === database);

/** A connection that waits for jobs while these are there is for other queues. */
function isWorkerOf({ library, name, workers }: Queue, { name: own, command, flags }: Client): boolean {
  if (workers === 0) return false;
  if (library.startsWith('bull')) return own.split(':').includes(Buffer.from(name).toString('base64'));
  return isBlockingPop(command.toUpperCase()) && !flags.includes('b');
}

/** Replicas of one service are one app. */
const onlyOne = (apps: readonly LinkedApp[]): LinkedApp | undefined =>
  new Set(apps.map(({ name }) => name)).size === 1 ? (apps.find(({ seen }) => isRunning(seen)) ?? apps[0]) : undefined;

/** By its command or its name. Among several, it is the one that names the queue. */
function likelyTaker({ library, name }: Queue, apps: readonly LinkedApp[], project: ProjectView) {
  const commandOf = (app: LinkedApp) => project.programs.find((each) => each.name === app.name)?.command?.value ?? [];
  const byCommand = apps.filter((app) => workerCommands[library]?.test(commandOf(app).join(' ')));
  const workers = byCommand.length > 0 ? byCommand : apps.filter((app) => workerName.test(app.name));
  const namesQueue = (app: LinkedApp) =>
    [app.name, ...commandOf(app)].some((word) => word.split(/[-_=,.@ ]/).includes(name));
  return onlyOne(workers) ?? onlyOne(workers.filter(namesQueue));
}

function starterIn({ machine, programs }: ProjectView, apps: readonly LinkedApp[]): string | undefined {
  const [schedule] = machine.get('schedules')?.schedules ?? [];
  if (schedule) return schedule.kind === 'cron' ? `a cron job in ${schedule.name}` : `the timer ${schedule.name}`;
  const isScheduler = (...words: string[]) => /cron|ofelia|autoscaler|keda/i.test(words.join(' '));
  const program = programs.find(({ name, image, command, runs, restart, replicas, kind }) =>
    runs === 'pod' && kind === 'application'
      ? restart?.value !== 'Always' || !replicas
      : isScheduler(name, image?.value ?? '', command?.value[0] ?? ''),
  );
  const found = program ?? apps.find(({ name }) => isScheduler(name));
  if (found === undefined) return undefined;
  return program?.runs === 'pod' ? `the schedule or autoscaler of ${found.name}` : `the service ${found.name}`;
}

function stallOf(at: EndpointView, queue: Queue, database: number, isElsewhere: boolean): Stall {
  const { project } = at.target;
  const { library, workers, isBusy, oldestMs, newestAt, growthPerSecond: growth, outPerSecond: out } = queue;
  const apps = linkedApps(project).filter(({ seen }) => isSubject(seen, project));
  const running = apps.filter(({ seen }) => seen.state === 'running');
  const connected = running.filter((app) => clientsIn(app, at, database).some((each) => isWorkerOf(queue, each)));

  // Jobs from before an app's start may be leftovers, also of another project.
  const addedAt = (growth ?? 0) > 0 ? at.nowMs : (newestAt ?? 0);
  const users = running.filter(
    (app) =>
      addedAt >= Date.parse(app.seen.startedAt ?? '') - startErrorMs &&
      (clientsIn(app, at, database).length > 0 || (!isElsewhere && app.targets.includes(at.target))),
  );
  const adders = running.filter(
    (app) =>
      (users.includes(app) || library === 'celery') &&
      !connected.includes(app) &&
      clientsIn(app, at, database).some(({ command }) => addCommands[library].test(command)),
  );
  const isOfRunningApp = connected.length + adders.length > 0 || (users.length > 0 && at.nowMs - addedAt < overdueMs);

  const starter = starterIn(project, apps);
  const isStuck = Boolean(workers) && isBusy === false && (oldestMs ?? 0) >= stuckMs;
  // Laravel's workers don't register, and may be busy with a queue that comes first.
  const isAnyActive = at.value('queues')?.queues.some((each) => each.library === library && each.active);
  const isLeft = workers === 0 || isBusy === false || (library === 'laravel' && !isElsewhere && !isAnyActive);
  // The autoscalers of a cluster aren't read.
  const mayBeStarted =
    starter !== undefined || !at.machine.get('schedules') || running.some(({ seen }) => seen.runner === 'pod');
  const isOverdue = isLeft && (oldestMs ?? 0) >= overdueMs && !mayBeStarted;
  const wasWatched = out === 0 || (workers === 0 && growth !== null);
  return {
    at,
    queue,
    database,
    isElsewhere,
    starter: workers ? undefined : starter,
    taker: onlyOne(connected) ?? (isElsewhere && !isOfRunningApp ? undefined : likelyTaker(queue, apps, project)),
    adder: onlyOne(adders),
    isFailing: isOfRunningApp && wasWatched && (isStuck || isOverdue),
  };
}

type Reading = Parameters<typeof stallOf>;

function gathered({ targets }: ProjectView): Stall[] {
  const endpoints = targets.flatMap((target) => target.endpoints);
  const read = [
    ...endpoints.flatMap((at) =>
      (at.value('queues')?.queues ?? []).map((queue): Reading => [at, queue, at.target.declared?.database ?? 0, false]),
    ),
    ...endpoints.flatMap((at) =>
      (at.value('queues')?.inOtherDatabases ?? []).map((queue): Reading => [at, queue, queue.database, true]),
    ),
  ];
  // Several targets may be on one server, which they may call by different names.
  const same = Map.groupBy(read, ([at, { key, group }, database]) =>
    JSON.stringify([at.info('run_id') ?? at.subject, database, key, group]),
  );
  return [...same.values()]
    .flatMap(([first]) => (first && standsStill(first[1]) ? stallOf(...first) : []))
    .sort((a, b) => Number(b.isFailing) - Number(a.isFailing) || Number(a.isElsewhere) - Number(b.isElsewhere));
}

const known = new WeakMap<ProjectView, Stall[]>();

/** The failing ones first. */
export function stallsOf(project: ProjectView): Stall[] {
  const stalls = known.get(project) ?? gathered(project);
  known.set(project, stalls);
  return stalls;
}

/** `25 jobs wait in mail, oldest 20 min` */
function quoteOf({ queue, database, isElsewhere }: Stall): string {
  const { waiting, oldestMs } = queue;
  const jobs = waiting === null ? 'jobs wait' : plural(waiting, 'job waits', 'jobs wait');
  const age = oldestMs === null || oldestMs < 1000 ? '' : `, oldest ${duration(oldestMs)}`;
  return `${jobs} in ${shortQueueLabel(queue)}${isElsewhere ? ` (database ${database})` : ''}${age}`;
}

/** One link for each of the first queues whose jobs nobody takes. */
export const byQueue = (project: ProjectView): Link[] =>
  stallsOf(project)
    .slice(0, maxLinks)
    .map((stall) => {
      const { at, queue, database, taker, adder, isFailing } = stall;
      const app = taker ?? adder;
      return {
        app: app?.name ?? null,
        isRunning: app !== undefined && isRunning(app.seen),
        isOfProject: true,
        target: at.target.name,
        address: at.subject,
        stage: 'command',
        witness: 'server',
        ...(isFailing ? { state: 'fails', reason: 'jobs-overdue' } : { state: 'unknown', reason: 'jobs-wait' }),
        at: new Date(project.nowMs).toISOString(),
        quote: quoteOf(stall),
        queue: { name: shortQueueLabel(queue), database, waiting: queue.waiting },
      };
    });
