import { isBlockingPop } from '../../../../../common/redis/blocking-commands.ts';
import { gotGoodReply, isAtDefault } from '../../../../../facts/apps/connection-state.ts';
import type { ProjectView } from '../../define.ts';
import { change, fix } from '../../fixes/index.ts';
import { queueProblems } from '../../queue/rules.ts';
import { hasAddress } from '../logged-errors.ts';
import {
  type AppFinding,
  type Attempt,
  about,
  addressPlaces,
  attemptsOf,
  clientPlaces,
  clientText,
} from './attempts.ts';

const queuePackage =
  /^(?:sidekiq|activejob|resque|celery|kombu|rq|django_rq|dramatiq|arq|huey|(?:@nestjs\/)?bull(?:mq)?)$/;
/** Packages that only pass jobs on to another one. */
const queueBehind: Readonly<Record<string, string>> = { activejob: 'sidekiq', kombu: 'celery', django_rq: 'rq' };
const cachePackage = /cache|keyv|^(?:activesupport|django|django_redis)$/;

/** The package that the app called when it got its client, or its connection. */
function packageOf({ connection, observed }: Attempt, kind: RegExp): string | undefined {
  const client = observed.clients.find(({ id }) => id === connection.client);
  return [client?.madeAt.through ?? '', connection.openedAt?.through ?? ''].find((name) => kind.test(name));
}

const databaseOf = ({ connection }: Attempt): number => connection.database ?? 0;

const isSameServer = (one: Attempt, other: Attempt): boolean =>
  one.address === other.address || one.target?.entries.some((at) => hasAddress(at, other.address)) === true;

/** The app empties a database in which it also keeps jobs. Tests do that on purpose. */
export function flushedJobs(project: ProjectView): AppFinding[] {
  const attempts = attemptsOf(project).filter(({ observed }) => !observed.run.isTestRun);
  return attempts.flatMap((attempt): AppFinding | [] => {
    const flush = ['FLUSHALL', 'FLUSHDB'].find((name) => attempt.connection.commands?.includes(name));
    if (flush === undefined) return [];
    const beside = attempts.filter(
      (each) => isSameServer(attempt, each) && (flush === 'FLUSHALL' || databaseOf(each) === databaseOf(attempt)),
    );
    const queue = beside.map((each) => packageOf(each, queuePackage)).find(Boolean);
    const push = beside
      .flatMap(({ connection }) => connection.commands ?? [])
      .find((name) => /^(?:[LR]PUSH|XADD|EVAL)$/.test(name));
    if (queue === undefined && push === undefined) return [];
    const isCertain = queue !== undefined && packageOf(attempt, cachePackage) !== undefined;
    const what = flush === 'FLUSHALL' ? 'all databases' : `database ${databaseOf(attempt)}`;
    return {
      ...about(attempt),
      code: 'app/flush-deletes-jobs',
      severity: isCertain ? 'error' : 'warning',
      summary:
        `${clientText(attempt)} empties ${what} of ${attempt.address} with ${flush}. That also deletes ` +
        (queue ? `the jobs that ${queue} keeps there.` : `what the app adds there with ${push}, which may be jobs.`),
      where: clientPlaces(attempt),
      remedies: fix(
        flush === 'FLUSHALL'
          ? "Empty only the cache's own database, with FLUSHDB"
          : 'Give the cache another database number in its URL, or in Rails a `namespace`',
      ),
    };
  });
}

function queueLibrary(attempt: Attempt): string | undefined {
  const name = packageOf(attempt, queuePackage)?.replace('@nestjs/', '');
  return name && (queueBehind[name] ?? name);
}

/** One side of a queue library has an address, and the other one has been left at the default. */
export function splitQueues(project: ProjectView): AppFinding[] {
  const ofQueues = attemptsOf(project).filter((each) => queueLibrary(each) && gotGoodReply(each.connection));
  const left = ofQueues.find(({ connection, lines }) => isAtDefault(connection) && lines.length === 0);
  const set = ofQueues
    .filter((each) => left && queueLibrary(each) === queueLibrary(left))
    .find(({ connection }) => !isAtDefault(connection) && !connection.isSentinel);
  if (left === undefined || set === undefined || left.trace?.isDeclared) return [];
  const hint = /sidekiq/i.test(queueLibrary(left) ?? '') ? '. Sidekiq needs `configure_client` too' : '';
  return [
    {
      ...about(left),
      code: 'app/other-address',
      severity: 'warning',
      explainsNothing: true,
      summary:
        `${clientText(left)} uses queues at ${left.address}, the default, and another one at ${set.address}. ` +
        'Jobs on one server never reach the workers of the other.',
      where: [clientPlaces(left), clientPlaces(set)],
      remedies: change(`Give both ${set.address}${hint}`, clientPlaces(left)[0]),
    },
  ];
}

const sent = ({ connection }: Attempt, isWanted: (command: string) => boolean): boolean =>
  connection.commands?.some(isWanted) === true;
const addsJobs = (command: string): boolean => /^(?:[LR]PUSH|EVAL(?:SHA)?)$/.test(command);

const isSameDatabase = (one: Attempt, other: Attempt): boolean =>
  isSameServer(one, other) && databaseOf(one) === databaseOf(other);

/** The app's jobs wait where no worker is, and its worker waits in another database or on another server. */
export function strandedJobs(project: ProjectView): AppFinding[] {
  const attempts = attemptsOf(project).filter((each) => queueLibrary(each) && !each.observed.run.isTestRun);
  const workers = attempts.filter((each) => sent(each, isBlockingPop));
  return attempts.flatMap((adder): AppFinding | [] => {
    const library = queueLibrary(adder);
    const worker = workers.find((each) => queueLibrary(each) === library);
    if (!sent(adder, addsJobs) || !worker || workers.some((each) => isSameDatabase(adder, each))) return [];
    const there = (adder.target?.entries ?? []).flatMap((at) => at.value('queues') ?? []);
    const left = there
      .flatMap(queueProblems)
      .find(({ code, queue }) => code === 'queue/no-worker' && queue.library === library);
    // Keys aren't seen, so the app's jobs may go to another queue there, which has a worker.
    const hasWorker = there
      .flatMap(({ queues }) => queues)
      .some((queue) => queue.library === library && (queue.workers || queue.workersListenTo.length > 0));
    if (left === undefined || hasWorker) return [];
    const isOneServer = isSameServer(adder, worker);
    const placeOf = (each: Attempt) => (isOneServer ? `database ${databaseOf(each)}` : each.address);
    const where = addressPlaces(adder);
    return {
      ...about(adder),
      which: [left.queue.key],
      queue: left.queue,
      code: 'queue/no-worker',
      severity: 'error',
      isAppsOwn: true,
      summary:
        `${clientText(adder)} adds jobs to \`${left.queue.name}\` in ${placeOf(adder)}, where no worker takes them. ` +
        `Your app's worker waits in ${placeOf(worker)}.`,
      where: [...where, ...addressPlaces(worker)],
      remedies: change(
        `Point the worker to ${placeOf(adder)}, where the jobs are waiting. Or start another worker there`,
        addressPlaces(worker)[0] ?? where[0],
      ),
    };
  });
}
