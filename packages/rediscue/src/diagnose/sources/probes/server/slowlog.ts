import { numberOf, parseSlowlog } from '../../../../redis/index.ts';
import { withinScript, withScripts } from '../../../../redis/replies/slowlog.ts';
import { isOurs } from './own-traces.ts';
import { answer, defineServerProbe } from './question.ts';

/** Commands that blocked the server for longer than its threshold. Only the first key of their arguments is kept. */
export const slowlog = defineServerProbe({
  id: 'slowlog',
  since: null,
  permission: '+slowlog|get',
  cost: 'O(100): the newest 100 entries',
  commands: () => [['SLOWLOG', 'GET', '100']],
  read: ([outcome], server) =>
    answer(outcome, (reply) => {
      const lines = parseSlowlog(reply);
      if (lines === undefined) return undefined;
      // Valkey 8.1 and newer also call the threshold `commandlog-execution-slower-than`. Both names work.
      const threshold = numberOf(server.setting('slowlog-log-slower-than'));
      const ofOthers = withScripts(lines).filter(
        (line) => line.client !== withinScript && !isOurs(line.clientName, line.client, server),
      );
      server.slowKeys = ofOthers.flatMap(({ command, key }) => (key === null || command === 'KEYS' ? [] : [key]));
      return {
        entries: ofOthers.map(({ at, ...line }) => ({ ...line, ageSeconds: server.ageOf(at) })),
        thresholdMicros: threshold ?? null,
      };
    }),
});
