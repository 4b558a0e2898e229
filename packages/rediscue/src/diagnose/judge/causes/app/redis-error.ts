import { defineWatchedCause } from '../define.ts';
import { connection, noReply, refusal, watched } from './watched/examples.ts';

const notACluster = refusal('CLUSTER SLOTS', 'ERR', 'reply/not-a-cluster');
const dropped = connection(noReply('dropped', 'ECONNRESET'));

export default defineWatchedCause({
  code: 'app/redis-error',
  title: 'The application gets an error when it uses Redis',
  meaning:
    'Rediscue saw a connection or a command of the application fail. That counts more than a check from here, ' +
    'even if the application hides the error.',
  detection:
    'With `rediscue diagnose -- COMMAND`, a connection fails or Redis refuses a command, and no later try works. ' +
    'It also counts a lost command or subscription that is never repeated. ' +
    'Errors that have a cause of their own, such as NOAUTH, are reported as that cause. If the application goes on ' +
    'after a refused CONFIG, CLIENT, INFO or the like, it is a warning.',
  advice: 'Go through the likely causes in the report. Then run the same command again.',
  examples: {
    bad: [
      {
        name: 'the server closes each connection',
        facts: watched({ connections: [dropped] }),
        says: "The client in cache.js:3 can't connect to redis.example:6379 (ECONNRESET)",
      },
      {
        name: 'a cluster client at a single server',
        facts: watched({ connections: [connection({ goodReplies: 0, refusals: [notACluster] })] }),
        says: 'orders.js:12 sends CLUSTER SLOTS',
      },
    ],
    good: [
      { name: 'a later connection works', facts: watched({ connections: [{ ...dropped, isHealed: true }] }) },
      {
        name: 'a consumer group exists already',
        facts: watched({
          connections: [
            connection({ refusals: [{ ...refusal('XGROUP CREATE', 'BUSYGROUP', 'reply/exists'), isFault: false }] }),
          ],
        }),
      },
      {
        name: 'a worker waits in BLPOP',
        facts: watched({ connections: [connection({ result: 'connected', goodReplies: 0 })] }),
      },
    ],
  },
});
