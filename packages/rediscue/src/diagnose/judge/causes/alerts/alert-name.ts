import { upperFirst } from '../../../../common/text/letter-case.ts';

/** A rule as Prometheus and Alertmanager know it: `memory-near-limit` → `RedisMemoryNearLimit`. */
export function alertName({ id }: { id: string }): string {
  const words = id.split(/[-/]/).map(upperFirst);
  return `Redis${words.join('')}`;
}
