import { defineErrors } from '../../common/errors/errors.ts';
import { bytes } from '../../common/text/bytes.ts';
import { zonedTime } from '../../common/time/zoned-time.ts';

interface Ambiguous {
  time: string;
  /** Each as `from TIME to TIME`. */
  jumps: readonly string[];
  /** Of the occurrences that can be restored. */
  first: number;
  last: number;
}

interface NotStored {
  store: string;
  unreadBytes?: number;
  disconnectedFrom?: string;
  /** It was waiting for a replica of this primary. */
  lacksReplica?: string;
  /** It was stopped after a gap, before its new backup. */
  lacksBackup?: boolean;
  silent?: { server: string; since: Date; isUnlinked?: boolean };
}

interface Uncovered {
  moment: string;
  store: string;
  covered: string | null;
  lacksShard?: boolean;
}

const replicaHint = 'Start or fix a replica. Find the cause: rediscue diagnose';

function describeUnsaved({
  unreadBytes,
  disconnectedFrom,
  lacksReplica,
  lacksBackup,
}: Omit<NotStored, 'store'>): string {
  if (lacksBackup) return ': the archive has a gap, and no backup after it yet';
  if (lacksReplica) return `: ${lacksReplica} has min-replicas-to-write, and no replica that the archive can read from`;
  if (disconnectedFrom) return `: the archive was disconnected from ${disconnectedFrom}, which is running`;
  return unreadBytes === undefined ? '' : `: at least ${bytes(unreadBytes)} didn't arrive from the server in time`;
}

export const archiveErrors = defineErrors({
  unreadable: {
    code: 'archive/unreadable',
    exit: 3,
    when: 'A file of the archive is damaged.',
    say: ({ file, why }: { file: string; why: string }) => `can't use ${file}: ${why}`,
    hint: 'You can still restore any time before this file.',
  },
  notStored: {
    code: 'archive/not-stored',
    exit: 3,
    when: "`rediscue archive` was stopped, but the last writes couldn't be saved, or may be missing.",
    say: ({ store, silent, ...cause }: NotStored) =>
      silent
        ? `${store} may lack the writes after ${zonedTime(silent.since)}: ` +
          (silent.isUnlinked
            ? `${silent.server} is a replica that has lost its primary`
            : `${silent.server} doesn't answer, and didn't announce a shutdown`)
        : `can't save the last writes to ${store}${describeUnsaved(cause)}`,
    hint: ({ lacksReplica }: NotStored) =>
      `${lacksReplica ? `${replicaHint}\n` : ''}Run \`rediscue archive\` again soon: while the server still has ` +
      'these writes, nothing is lost.',
  },
  needsRights: {
    code: 'archive/needs-rights',
    exit: 3,
    when: "The archive's user isn't allowed to replicate.",
    say: ({ reply }: { reply: string; grant: string }) => `the server refuses replication: ${reply}`,
    hint: ({ grant }: { reply: string; grant: string }) => grant,
  },
  noReplica: {
    code: 'archive/no-replica',
    exit: 3,
    when:
      'The primary has `min-replicas-to-write`, and would count the archive as a replica. The archive waits for a ' +
      'replica that it can read from instead.',
    say: ({ server, replicas }: { server: string; replicas: number }) =>
      `${server} has min-replicas-to-write, so the archive has to read from a replica. ` +
      (replicas === 0
        ? 'None is connected that this machine can reach'
        : "None of them is up to date and open to the archive's user"),
    hint: replicaHint,
  },
  notCovered: {
    code: 'archive/not-covered',
    exit: 2,
    when: "The archive doesn't cover this point in time: it is before the first backup, in a gap, or not saved yet.",
    say: ({ moment, store, lacksShard }: Uncovered) =>
      `${store} doesn't cover ${moment}${lacksShard ? ": the cluster's shards changed, so keys would be missing" : ''}`,
    hint: ({ covered, lacksShard }: Uncovered) => {
      if (covered !== null) return `It has ${covered}.`;
      return lacksShard
        ? 'Leave out --at to restore a backup as it is.'
        : 'Run `rediscue archive` to record all writes from now on.';
    },
  },
  ambiguousTime: {
    code: 'archive/ambiguous-time',
    exit: 2,
    when: "The archive has this time more than once, because the clock of the archive's machine was set back.",
    say: ({ time, jumps }: Ambiguous) =>
      `the archive has ${time} more than once: its clock was set back ${jumps.join(', and ')}`,
    hint: ({ first, last }: Ambiguous) =>
      `Add --occurrence ${first} for the time before that, or --occurrence ${last} for the time after it. In a ` +
      `runbook, add --set occurrence=${first} or --set occurrence=${last}.`,
  },
  noSuchCommand: {
    code: 'archive/no-such-command',
    exit: 2,
    when: "The archive doesn't have the command in --before-command.",
    say: ({ command }: { command: string }) => `the archive has no command ${command}`,
    hint:
      'The archive has commands as servers replicate them: EXPIRE as PEXPIREAT, and scripts as single commands. ' +
      "Try only the command's name, or the name and the key.",
  },
  severalParts: {
    code: 'archive/several-parts',
    exit: 2,
    when: "A cluster can't be restored to an offset or a command: each of its parts has its own.",
    say: () => "a cluster can't be restored to an offset or a command: each of its parts has its own",
    hint: 'Use a time: --at restores all parts to it.',
  },
  unknownCommand: {
    code: 'archive/unknown-command',
    exit: 3,
    when:
      'The archive has a command that the temporary server lacks. ' +
      'It was renamed with `rename-command`, or belongs to a module or a newer version.',
    say: ({ program, command }: { program: string; command: string }) =>
      `${program} can't replay the archive: it has no command ${command}`,
    hint:
      'If the archived server renamed it, start that server and add --to with its URL, or add --config with its ' +
      'redis.conf. If not, use a server of the same version with the same modules: --server PROGRAM.',
  },
  noRoom: {
    code: 'archive/no-room',
    exit: 3,
    when: "This machine doesn't have enough memory or disk space to test the archive.",
    say: ({ needed, what, free }: { needed: string; what: string; free: string }) =>
      `a test needs about ${needed} of ${what}, but only ${free} are free`,
    hint: 'Test it on a larger machine: rediscue drill restore',
  },
  slotsMoving: {
    code: 'archive/slots-moving',
    exit: 2,
    when: 'At this point in time, a cluster was moving slots, and two shards had different copies of their keys.',
    say: ({ server }: { server: string }) => `at that time, slots were still moving to the shard of ${server}`,
    hint: 'Nothing was changed. Use --at with a time before the move began, or after it finished.',
  },
  notReplayed: {
    code: 'archive/not-replayed',
    exit: 3,
    when: "The temporary server can't replay the archive.",
    say: ({ program, why }: { program: string; why: string }) => `${program} can't replay the archive: ${why}`,
    hint: 'Use the same Redis version as the archived server or a newer one, with the same modules.',
  },
});
