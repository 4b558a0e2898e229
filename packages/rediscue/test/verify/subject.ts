import { endpointsOf } from '../../src/diagnose/sources/probes/open-server.ts';
import { parseTarget } from '../../src/redis/target/index.ts';
import type { Subject } from '../../src/verify/subject.ts';
import { UsedRedis } from '../../src/verify/used-redis.ts';

/** What `verify` knows of an app that uses these URLs, if a diagnosis finds no fault. */
export function subjectAt(urls: string | readonly string[], more: Partial<Subject> = {}): Subject {
  const { signal } = new AbortController();
  const redis = [urls].flat().map((url) => {
    const target = parseTarget(url, { kind: 'argument', name: null, place: null });
    return new UsedRedis(target, endpointsOf(target), signal);
  });
  return {
    environment: null,
    redis: redis as unknown as Subject['redis'],
    app: { url: null, health: null, metrics: null },
    channels: [],
    settings: {},
    report: { rootCauses: [] } as unknown as Subject['report'],
    facts: { facts: [] } as unknown as Subject['facts'],
    inspect: async () => ({ facts: [] }) as unknown as Subject['facts'],
    folder: '.',
    variables: { ...process.env },
    variable: () => undefined,
    signal,
    ...more,
  };
}
