import { CheckFailed } from '../../../redis/checks/check.ts';
import { defineCheck } from '../../check.ts';

/** It is there only if production names the same server, and then comes first, whichever checks were chosen. */
export default defineCheck({
  name: 'separation',
  category: 'foundation',
  level: 'must',
  what: "This environment doesn't use the keys of production.",
  causes: [],
  run: async ({ shared = [], environment }) => {
    const same = shared.find(({ apartBy }) => apartBy === null);
    if (same !== undefined)
      throw new CheckFailed(
        `${same.name} is also the Redis of production, in ${same.file}. Nothing was written to it.`,
        `Give ${environment} a Redis of its own. If that address means another server in production, add ` +
          '`separation` to `verify.without` in rediscue.yaml.',
      );
    const sentences = shared.map(
      ({ name, apartBy }) => `Production uses the server of ${name} too, with another ${apartBy}.`,
    );
    const hint = `Load, full memory or a failover there hits production too. Give ${environment} a Redis of its own.`;
    return { summary: [...new Set(sentences)].join(' '), servers: [], hint };
  },
});
