import { defineErrors } from '../../common/errors/errors.ts';
import { replyClass, withoutArguments } from '../errors/reply.ts';

interface Refusal {
  /** The reply, as the server wrote it. */
  reply: string;
}

const advice: Readonly<Record<string, string>> = {
  NOPERM: 'The user needs four commands, and no access to keys: ACL SETUSER backup on >… +ping +info +replconf +psync',
  NOAUTH: 'The server needs a password. Put it in the URL or in REDIS_PASSWORD.',
  NOMASTERLINK: 'This replica has lost its primary. Use the primary, or another replica.',
  LOADING: 'The server is still loading its data. Try again soon.',
};

export const replicationErrors = defineErrors({
  refused: {
    code: 'replication/refused',
    exit: 3,
    when: 'The server refuses replication.',
    say: ({ reply }: Refusal) => `the server refuses replication: ${withoutArguments(reply)}`,
    hint: ({ reply }: Refusal) =>
      replyClass(reply) === 'unknown-command'
        ? 'Managed services often allow none, so they have no archive. `rediscue backup create` works without it.'
        : (advice[/^[A-Z]+/.exec(reply)?.[0] ?? ''] ?? null),
  },
  cut: {
    code: 'replication/cut',
    exit: 3,
    when: 'The connection was lost while the server was sending data.',
    say: ({ during, received }: { during: 'snapshot' | 'stream' | 'greeting'; received: number }) =>
      during === 'greeting'
        ? 'the server closed the connection before it sent anything'
        : `the connection was lost in the ${during}, after ${received} bytes`,
    hint:
      "Check the server's log. Usual reasons: a failed save, a restart, or the limits for slow replicas " +
      '(client-output-buffer-limit replica, repl-timeout).',
  },
  silent: {
    code: 'replication/silent',
    exit: 3,
    when: 'The server sent nothing for too long, not even a ping.',
    say: ({ seconds }: { seconds: number }) => `the server sent nothing for ${seconds} seconds`,
  },
  unexpected: {
    code: 'replication/unexpected',
    exit: 3,
    when: "The server's answer isn't the Redis replication protocol.",
    say: ({ line }: { line: string }) => `the server answered "${line}" instead of a snapshot`,
  },
});
