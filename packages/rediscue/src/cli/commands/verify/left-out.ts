import { errors } from '../../../common/errors.ts';
import type { Config } from '../../../config/read.ts';
import type { VerifyCheck } from '../../../verify/check.ts';
import type { LeftOutChecks } from '../../../verify/run.ts';

/**
 * Checks that somebody left out, with the reason. Throws `config/wrong-value` for one that doesn't exist: the one that
 * is meant would run.
 */
export function leftOutOf(all: readonly VerifyCheck[], noWrite: boolean, config: Config | null): LeftOutChecks {
  const without = Object.entries(config?.settings.verify?.without ?? {});
  for (const [name] of without)
    if (!all.some((check) => check.name === name))
      throw errors.configWrongValue({
        place: config?.place(['verify', 'without', name]) ?? { file: 'rediscue.yaml' },
        key: 'verify.without',
        value: name,
        allowed: `the name of a check: ${all.map((check) => check.name).join(', ')}`,
        more: 0,
      });
  const found = new Map(without.map(([name, reason]) => [name, `Left out: ${reason}`]));
  for (const { name, writes, disturbs } of all)
    if (noWrite && (writes || disturbs)) found.set(name, 'Left out, because of --no-write.');
  return found;
}
