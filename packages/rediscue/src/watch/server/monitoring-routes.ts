import { contentTypes, exposition, formatFor, type SubjectSamples } from '../metrics/exposition.ts';
import type { ScrapeTarget } from '../metrics/scrape-target.ts';
import { type Answer, text } from './answer.ts';
import { findTarget } from './find-target.ts';
import { problems } from './problems.ts';
import type { Route, RouteRequest } from './route.ts';

export interface MonitoringOptions {
  /** Everything that is watched and the agent itself, each with its labels. */
  all(): Iterable<SubjectSamples>;
  targets(): Iterable<ScrapeTarget>;
  /** Why the agent isn't ready; null when it is. */
  notReady(): string | null;
}

const metrics = (measured: Iterable<SubjectSamples>, { headers }: RouteRequest): Answer => {
  const format = formatFor(headers.accept);
  return { status: 200, type: contentTypes[format], body: exposition(measured, format) };
};

/** Routes for Prometheus and other programs on the machine. */
export const monitoringRoutes = ({ all, targets, notReady }: MonitoringOptions): Route[] => {
  const route = (path: string, answer: Route['answer']): Route => ({
    method: 'GET',
    path,
    access: 'monitoring',
    answer,
  });
  return [
    route('/metrics', (request) => metrics(all(), request)),
    route('/scrape', async (request) => {
      const written = request.query.get('target');
      if (!written) throw problems.noTarget();
      const known = [...targets()];
      const found = findTarget(written, known);
      // The address may hold a password: it is not repeated.
      if (found === null) throw problems.unknownTarget(known.map(({ names }) => names[0] ?? ''));
      return metrics([{ samples: await found.scrape() }], request);
    }),
    route('/healthz', () => text('ok\n')),
    route('/readyz', () => {
      const why = notReady();
      return why === null ? text('ok\n') : text(`${why}\n`, 503);
    }),
  ];
};
