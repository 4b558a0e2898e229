import { againWithSudo } from '../../common/os/root.ts';
import { runErrors } from '../contract/errors.ts';
import { continueProcess as operation } from '../operations/processes/continue-process.ts';
import { oneServer } from '../plan/one-server.ts';
import { defineRunbook } from '../plan/runbook.ts';
import { knownProcess } from '../runners/processes/same-process.ts';

export const continueProcess = defineRunbook({
  name: 'continue-process',
  what: 'Let Redis continue after a SIGSTOP or Ctrl-Z',
  fits: [],
  minutes: 1,
  owner: 'the maintainers of Rediscue',
  reviewed: '2026-12-21',
  parameters: {
    server: { what: 'The server. Default: the one that is stopped.', example: '127.0.0.1:6379', isServer: true },
  },
  plan: async (situation, { server }) => {
    const { view } = situation;
    const stopped = view.endpoints.filter((at) => at.get('process')?.state === 'T');
    const at = server === undefined && stopped.length === 1 ? stopped[0] : undefined;
    const chosen = at ?? oneServer(situation, server, 'continue-process');
    const process = chosen.get('process');
    if (process?.state !== 'T' || !process.isServer || process.startedAt === null)
      throw runErrors.notPossible({
        why: `the process of ${chosen.subject} is not stopped`,
        instead: 'Find out why it does not answer: rediscue diagnose',
      });
    const { pid, startedAt } = process;
    return {
      title: `Let ${chosen.subject} continue`,
      operations: [operation({ server: chosen.subject, ...knownProcess(pid, startedAt) })],
      ...(isOfOtherUser(pid) && {
        needsSudo: true,
        notes: [`Process ${pid} belongs to another user. ${againWithSudo}`],
      }),
    };
  },
});

/** Signal 0 only checks the right to send one. */
function isOfOtherUser(pid: number): boolean {
  try {
    return !process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}
