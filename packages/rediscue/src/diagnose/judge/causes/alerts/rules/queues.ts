import { defineRules, minutes, warning } from '../define.ts';
import { value } from '../measure.ts';

const found = (problem: string, is: number) => ({
  [`rediscue_queue_problem{library="bullmq",problem="${problem}",queue="mail"}`]: is,
});

/** The causes in `queue/` judge each reading. These rules wait until a finding lasts, as a deployment's doesn't. */
export const queues = defineRules(
  (
    [
      ['no-worker', 5, 'The queue {queue} on {subject} has jobs and no worker.'],
      ['backlog', 10, 'Jobs in the queue {queue} on {subject} are not taken as fast as they come.'],
      ['unacknowledged', 10, 'The consumers of {queue} on {subject} leave entries unacknowledged.'],
    ] as const
  ).map(([problem, holdMinutes, says]) => ({
    id: `queue-${problem}`,
    measure: value('rediscue_queue_problem', { where: { problem }, by: ['queue'] }),
    unit: 'state',
    levels: [warning(0, minutes(holdMinutes))],
    resolveSeconds: minutes(3),
    says,
    next: { command: 'rediscue top' },
    cause: `queue/${problem}`,
    examples: { bad: [found(problem, 1)], good: [found(problem, 0), found('other', 1)] },
  })),
);
