import { cut } from '../../common/text/cut.ts';
import { clean } from '../../common/text/layout.ts';

// Apart from the schemas, so that a diagnosis doesn't load zod.

/** `list`: a list that is named like a queue, of no known library. */
export const libraryNames = {
  bullmq: 'BullMQ',
  bull: 'Bull',
  sidekiq: 'Sidekiq',
  celery: 'Celery',
  rq: 'RQ',
  laravel: 'Laravel',
  asynq: 'asynq',
  stream: 'stream',
  list: 'list',
} as const;
export type QueueLibrary = keyof typeof libraryNames;

export interface QueueName {
  name: string;
  /** The consumer group of a stream. */
  group: string | null;
}

/** `mail`, or `orders (billing)` for a consumer group. */
export const queueLabel = ({ name, group }: QueueName): string => (group === null ? name : `${name} (${group})`);

/** A server's text, fit for the first line of a report. */
export const shortQueueLabel = (queue: QueueName): string => cut(clean(queueLabel(queue)), 40);
