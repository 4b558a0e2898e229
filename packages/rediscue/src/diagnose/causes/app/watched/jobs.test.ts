import { expect, test } from 'vitest';
import type { ProjectView } from '../../define.ts';
import { calledAt, client, connection, observed } from './examples.ts';
import { splitQueues } from './jobs.ts';

test.each([
  ['sidekiq', 'sidekiq', 1],
  ['activejob', 'sidekiq', 1],
  ['kombu', 'celery', 1],
  ['@nestjs/bullmq', 'bullmq', 1],
  ['rq', 'celery', 0],
  ['bull', 'bullmq', 0],
])('%s at the default address, beside %s at another one', (one, other, findings) => {
  const fact = observed({
    clients: [one, other].map((through, id) => client({ id, madeAt: { ...calledAt('jobs.js', 1 + id), through } })),
    connections: [connection({ client: 0, host: 'localhost' }), connection({ id: 2, client: 1 })],
  });
  const project = { machine: new Map([['observed', fact]]), targets: [], unused: [] } as unknown as ProjectView;
  expect(splitQueues(project)).toHaveLength(findings);
});
