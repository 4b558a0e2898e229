import { defineErrors } from '../../common/errors/errors.ts';
import { againWithSudo } from '../../common/os/root.ts';
import { quoted } from '../../common/text/quoted.ts';
import { needsOtherUser } from '../../redis/errors/reply.ts';

/** With the commands that confirm or undo it. */
interface Unconfirmed {
  id: string;
  confirm: string;
  undo: string;
}

type NotPossible = { why: string } & ({ instead: string | null; needsSudo?: never } | { needsSudo: true });

interface PrimaryChange {
  why: string;
  /** The run that can be continued. */
  run: string | undefined;
  /** How the work itself has failed, if it has. */
  failure?: string;
}

interface Production {
  name: string;
  /** The option that waives the way back, and the one that takes the target: null for an argument. */
  waived?: { waiver: string; as: string | null };
}

export const runErrors = defineErrors({
  unknownRunbook: {
    code: 'run/unknown-runbook',
    exit: 2,
    when: "The runbook doesn't exist.",
    say: ({ name }: { name: string; nearest: string | null }) => `there is no runbook ${name}`,
    hint: ({ nearest }: { name: string; nearest: string | null }) =>
      nearest === null ? 'See all runbooks: rediscue run' : `Did you mean ${nearest}?`,
  },
  badParameter: {
    code: 'run/bad-parameter',
    exit: 2,
    when: 'A runbook got a value that it can’t use, or lacks one that it needs.',
    say: ({ why }: { why: string; right: string }) => why,
    hint: ({ right }: { why: string; right: string }) => right,
  },
  notPossible: {
    code: 'run/not-possible',
    exit: 3,
    when: 'The runbook can’t help here, or would do harm. Nothing was changed.',
    say: ({ why }: NotPossible) => why,
    hint: (detail: NotPossible) => (detail.needsSudo ? againWithSudo : detail.instead),
  },
  primaryChanged: {
    code: 'run/primary-changed',
    exit: 3,
    when: 'A failover or a restart came while keys were written or deleted, so the primary may lack a part of that.',
    say: ({ why, failure }: PrimaryChange) =>
      `${failure === undefined ? 'this is incomplete' : failure.replace(/\.$/, '')}. Meanwhile, ${why}`,
    hint: ({ run }: PrimaryChange) =>
      run === undefined
        ? 'When the primary answers, run this command again with its URL.'
        : `When the primary answers, finish it: rediscue run resume ${run}\nOr go back: rediscue undo ${run}`,
  },
  alreadySo: {
    code: 'run/already-so',
    exit: 3,
    when: 'Everything is as the runbook would make it.',
    say: ({ what }: { what: string }) => what,
  },
  notRehearsed: {
    code: 'run/not-rehearsed',
    exit: 3,
    when: 'The runbook can’t be tried on a single temporary server.',
    say: ({ runbook, why }: { runbook: string; why: string }) => `${runbook} can't be rehearsed: ${why}`,
    hint: 'Nothing was changed. See its plan for your servers with --dry-run.',
  },
  noConsent: {
    code: 'run/no-consent',
    exit: 2,
    when: 'There is no terminal to ask on, and --yes was not given.',
    say: ({ runbook }: { runbook: string }) => `${runbook} changes things, and there is no terminal to ask on`,
    hint: ({ runbook }: { runbook: string }) =>
      ['undo', 'resume'].includes(runbook)
        ? 'See the run with `rediscue history`, then add --yes.'
        : 'See the plan with --dry-run, then add --yes.',
  },
  refused: {
    code: 'run/refused',
    exit: 3,
    when: 'A server refused a command of a run.',
    say: ({ server, command, reply }: { server: string; command: string; reply: string }) =>
      `${server} refused ${command}: ${reply}`,
    hint: ({ reply }: { server: string; command: string; reply: string }) =>
      needsOtherUser(reply) ? 'Set REDIS_ADMIN_URL to the URL of an administrator.' : null,
  },
  noServer: {
    code: 'run/no-server',
    exit: 3,
    when: 'A run needs a server that doesn’t belong to the target any more.',
    say: ({ server, target }: { server: string; target: string }) => `${server} is not a server of ${target}`,
  },
  noPassword: {
    code: 'run/no-password',
    exit: 2,
    when: 'The run was started with a URL that had a password. Passwords are not stored.',
    say: ({ id, target }: { id: string; target: string }) => `${id} is about ${target}, and its password isn't stored`,
    hint: 'Name the same URL with --target, or set REDIS_PASSWORD.',
  },
  otherTarget: {
    code: 'run/other-target',
    exit: 2,
    when: 'A run can only be continued or undone on the Redis that it was started for.',
    say: ({ id, target }: { id: string; target: string }) => `${id} is about ${target}`,
    hint: 'Name the same Redis with --target.',
  },
  failed: {
    code: 'run/program-failed',
    exit: 3,
    when: 'A program that a run started failed.',
    say: ({ program, why }: { program: string; why: string }) => `${program} failed: ${why}`,
  },
  notProtected: {
    code: 'run/not-protected',
    exit: 3,
    when: 'After a change of passwords, a server still lets clients in as before.',
    say: ({ server, why }: { server: string; why: string }) => `${server} ${why}`,
  },
  notWritten: {
    code: 'run/not-written',
    exit: 3,
    when: 'A run couldn’t change a file of the project, or restore it.',
    say: ({ file, why }: { file: string; why: string }) => `can't write ${file}: ${why}`,
  },
  unknownOperation: {
    code: 'run/unreadable',
    exit: 3,
    when: 'The journal of a run was written by a newer release, or is damaged.',
    say: ({ kind }: { kind: string }) => `this release can't read a step of the kind ${kind}`,
    hint: 'Continue or undo the run with the release that started it.',
  },
  unknownRun: {
    code: 'run/unknown-run',
    exit: 2,
    when: 'There is no run with this ID in this project.',
    say: ({ id }: { id: string; nearest: string | null }) => `there is no run ${id}`,
    hint: ({ nearest }: { id: string; nearest: string | null }) =>
      nearest === null ? 'See all runs: rediscue history' : `Did you mean ${nearest}?`,
  },
  unknownPlan: {
    code: 'run/unknown-plan',
    exit: 2,
    when: 'The plan was never saved, or is older than a day.',
    say: () => 'there is no such plan, or it is older than a day',
    hint: 'Make a new one: rediscue run RUNBOOK --save-plan',
  },
  planOutdated: {
    code: 'run/plan-outdated',
    exit: 3,
    when: 'Something has changed since the plan was made. Nothing was done.',
    say: ({ why }: { why: string; runbook: string }) => why,
    hint: ({ runbook }: { why: string; runbook: string }) =>
      `Nothing was changed. Make a new plan: rediscue run ${runbook}`,
  },
  planUsed: {
    code: 'run/plan-used',
    exit: 3,
    when: 'The plan was run already. It counts once.',
    say: ({ id }: { id: string }) => `this plan was run already, as ${id}`,
    hint: ({ id }: { id: string }) => `See how it ended: rediscue history ${id}`,
  },
  unfinished: {
    code: 'run/unfinished',
    exit: 2,
    when: 'An earlier run of this project was interrupted. It has to be continued or undone first.',
    say: ({ id }: { id: string }) => `${id} was interrupted before its end`,
    hint: ({ resume, undo }: { resume: string; undo: string }) => `Continue it: ${resume}\nUndo it: ${undo}`,
  },
  production: {
    code: 'run/production',
    exit: 2,
    when: 'Without a question, a change in production needs the name of its target in the command.',
    say: ({ name, waived }: Production) =>
      `${name} is production, and ${waived ? `${waived.waiver} leaves no way back` : '--yes asks nothing'}`,
    hint: ({ name, waived }: Production) =>
      waived?.as === null
        ? `Name it as the last argument of the command: ${quoted(name)}`
        : `Name it in the command: ${waived?.as ?? '--target'} ${quoted(name)} --yes`,
  },
  unconfirmed: {
    code: 'run/unconfirmed',
    exit: 2,
    when: 'An earlier run of this project has to be confirmed or undone first.',
    say: ({ id }: Unconfirmed) => `${id} waits to be confirmed`,
    hint: ({ confirm, undo }: Unconfirmed) => `Keep it: ${confirm}\nUndo it: ${undo}`,
  },
  noGuard: {
    code: 'run/no-guard',
    exit: 3,
    when: 'The process that undoes a run unless you confirm it couldn’t start. Nothing was changed.',
    say: ({ why }: { why: string }) => `nothing would undo this without your confirmation: ${why}`,
    hint: 'Nothing was changed. Without --confirm-within, you can still undo it yourself.',
  },
  busy: {
    code: 'run/busy',
    exit: 3,
    when: 'Another run is going on in this project.',
    say: ({ id }: { id: string }) => `${id} is running in this project`,
    hint: 'Wait until it is done.',
  },
  restoring: {
    code: 'run/restoring',
    exit: 3,
    when: 'Another restore to this server is going on, perhaps from another folder or machine.',
    say: ({ target }: { target: string }) => `another restore to ${target} is going on, so nothing was changed`,
    hint:
      'Wait until it is done. It goes on even if its terminal was closed.\n' +
      'In CLIENT LIST, its name is rediscue-restore.',
  },
  nothingToDo: {
    code: 'run/nothing-to-do',
    exit: 2,
    when: 'The run has ended, or was undone already.',
    say: ({ id, why }: { id: string; why: string }) => `${id} ${why}`,
  },
});
