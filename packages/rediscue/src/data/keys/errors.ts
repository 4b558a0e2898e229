import { defineErrors } from '../../common/errors/errors.ts';
import { numberText } from '../../common/text/number-text.ts';
import { replyClass } from '../../redis/errors/reply.ts';

function hintFor(reply: string): string {
  const kind = replyClass(reply);
  if (kind === 'unknown-command')
    return 'No user or right changes that. If this is a proxy, use the servers behind it.';
  if (kind !== 'no-right' && kind !== null) return 'Find out why: rediscue diagnose';
  return (
    'To read keys, the user needs +select +scan +type +pttl +memory|usage +object|encoding +info +dbsize, and ' +
    'access to the keys. To delete keys, add +unlink +dump; to expire them, +pexpire; to restore them, +restore.'
  );
}

export const keysErrors = defineErrors({
  refused: {
    code: 'keys/refused',
    exit: 3,
    when: "The user isn't allowed to list or change keys.",
    say: ({ server, reply }: { server: string; reply: string }) => `${server} refuses: ${reply}`,
    hint: ({ reply }: { server: string; reply: string }) => hintFor(reply),
  },
  lost: {
    code: 'keys/server-lost',
    exit: 3,
    when:
      'The connection was lost while reading keys: the server stopped or restarted, or it closes the connection at ' +
      'the same command each time.',
    say: ({ server, why }: { server: string; why: string }) => `lost the connection to ${server}: ${why}`,
    hint: 'Run the command again. It has to start from the beginning.',
  },
  unreadable: {
    code: 'keys/unreadable',
    exit: 3,
    when: "The server's answer is too long, or isn't the Redis protocol.",
    say: ({ server, why }: { server: string; why: string }) => `can't read an answer of ${server}: ${why}`,
    hint: 'If names of keys are longer than 16 MiB, use --via-replication: it reads a snapshot of the server.',
  },
  noFile: {
    code: 'keys/no-file',
    exit: 2,
    when: "The file doesn't exist, or can't be read.",
    say: ({ file, why }: { file: string; why: string }) => `can't read ${file}: ${why}`,
  },
  shortFile: {
    code: 'keys/short-file',
    exit: 3,
    when: 'The file that an undo needs is shorter than when it was saved.',
    say: ({ file, size, saved }: { file: string; size: number; saved: number }) =>
      `${file} is incomplete: it has ${numberText(size)} of ${numberText(saved)} bytes, so saved data is missing`,
    hint: 'Put a whole copy of the file there, and run the undo again.',
  },
  snapshot: {
    code: 'keys/snapshot-not-loaded',
    exit: 2,
    when: '`keys load` runs commands, but the file is a snapshot.',
    say: ({ file }: { file: string }) => `${file} is a snapshot, not a file of commands`,
    hint:
      '`rediscue keys FILE` shows what is in a snapshot. `rediscue backup restore FILE --to …` ' +
      "restores it to a running server. Add --keys '*' to keep what the server has.",
  },
  cut: {
    code: 'keys/load-cut',
    exit: 3,
    when: 'The connection was lost while commands were being sent.',
    say: ({ server, why }: { server: string; why: string }) => `lost the connection to ${server}: ${why}`,
    hint:
      'Up to 500 of the last commands may or may not have run. ' +
      'If the file only sets values, you can load it again.',
  },
  interrupted: {
    code: 'keys/interrupted',
    exit: 130,
    when: 'You pressed Ctrl-C while keys were being changed.',
    say: ({ done }: { done: string }) => `interrupted: ${done}`,
    hint: 'Run the same command again to continue with the rest.',
  },
});
