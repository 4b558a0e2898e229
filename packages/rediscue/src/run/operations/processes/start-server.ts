import { copyFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { z } from 'zod';
import { isSystemError, reason } from '../../../common/errors/system-error.ts';
import { quoted } from '../../../common/text/quoted.ts';
import { ConnectionLost } from '../../../redis/index.ts';
import { takeDown, untilUp } from '../../../stack/await.ts';
import { stackIn } from '../../../stack/owner.ts';
import { readStatus } from '../../../stack/status.ts';
import { ensureSupervisor } from '../../../stack/supervisor/ensure.ts';
import { readWanted, writeWanted } from '../../../stack/wanted.ts';
import { runErrors } from '../../contract/errors.ts';
import { defineOperation } from '../../plan/operation.ts';
import { callManager, systemctlFor } from '../../runners/processes/call-manager.ts';
import { lossByStart, lostData } from '../../runners/processes/held.ts';
import { finishStart, HiddenSettings, startWith, stateOfStart } from '../../runners/processes/hidden-settings.ts';
import { StartData } from '../../runners/processes/start-data.ts';
import { runs } from '../../servers/answers.ts';
import type { Tools } from '../../servers/tools.ts';

const Input = z.object({
  server: z.string(),
  by: z.discriminatedUnion('kind', [
    z.object({ kind: z.literal('systemd'), unit: z.string(), isUser: z.boolean().exactOptional() }),
    z.object({ kind: z.literal('stack'), folder: z.string() }),
    /** It puts itself into the background. */
    z.object({ kind: z.literal('program'), argv: z.array(z.string()), stop: z.array(z.string()).exactOptional() }),
  ]),
  /** Its log, which says why it stopped. */
  log: z.string().nullable(),
  /** Its replicas that may have more than its files. */
  replicas: z.array(z.string()).exactOptional(),
  /** Absent if its data folder can't be seen from here. */
  data: StartData.exactOptional(),
  hidden: HiddenSettings.exactOptional(),
});
type By = z.infer<typeof Input>['by'];

const upMs = 120_000;

/** Starts a server that doesn't run. */
export const startServer = defineOperation('start-server', Input, {
  describe: ({ server, by, log }) => ({
    title: `Start ${by.kind === 'stack' ? 'your stack' : server}`,
    changes: [{ what: server, from: 'stopped', to: 'running' }],
    effect: 'safe',
    ...(log !== null && { saves: `${log}, which says why it stopped` }),
    undo: `Stop ${by.kind === 'stack' ? 'your stack' : server} again`,
    commands: [commandFor(by)],
    seconds: 3,
  }),
  // A stack saves its data when it stops.
  loses: (input, way) =>
    input.by.kind === 'stack'
      ? { keys: 'own-copy' }
      : lossByStart({ ...input, ...(input.by.kind === 'systemd' && { unit: input.by }) }, way),
  observe: async ({ server, by, hidden }, tools) =>
    hidden ? stateOfStart(server, hidden, tools) : { is: (await isRunning(server, by, tools)) ? 'after' : 'before' },
  save: async ({ log }, { folder }) => {
    if (log === null) return null;
    try {
      await copyFile(log, join(folder, basename(log)));
    } catch (error) {
      // Redis is more urgent than its log.
      if (!isSystemError(error)) throw error;
      return { logNotSaved: reason(error) };
    }
    return null;
  },
  do: async (input, tools) => {
    const { server, by, hidden } = input;
    if (!hidden?.log || !(await runs(server, tools))) await start(input, tools);
    const wrong = by.kind === 'stack' ? await notUp(by.folder, tools) : await lostData(server, null, tools);
    if (wrong !== null) throw runErrors.notPossible({ why: wrong, instead: null });
    return { text: `${server} runs`, ...(await finishStart(server, hidden, tools)) };
  },
  undo: async ({ server, by }, tools) => {
    const stack = by.kind === 'stack' ? stackIn(by.folder) : null;
    if (by.kind === 'stack' && stack !== null) await takeDown(by.folder, stack, { signal: tools.signal });
    else if (by.kind === 'systemd') await callManager(systemctlFor(by, 'stop'), tools);
    else if (by.kind === 'program' && by.stop) await callManager(by.stop, tools);
    // Older journals have no `stop`. After SHUTDOWN, launchd would start it again.
    else if (by.kind === 'program' && by.argv[0] === 'brew') await callManager(by.argv.with(2, 'stop'), tools);
    // So would the restart policy of a container.
    else if (by.kind === 'program' && by.argv[1] === 'compose')
      await callManager([...by.argv.slice(0, by.argv.indexOf('up')), 'stop', ...by.argv.slice(-1)], tools);
    else await shutDown(server, tools);
    return `${server} is stopped again`;
  },
});

async function shutDown(name: string, tools: Tools): Promise<void> {
  const server = await tools.server(name);
  try {
    await server.call('SHUTDOWN');
  } catch (error) {
    // It stops without an answer. A refusal is one.
    if (!(error instanceof ConnectionLost)) throw error;
  } finally {
    // After a failed SHUTDOWN, another command on this connection can crash the server.
    server.connection.close();
  }
}

/** Its passwords are not used while the stack is stopped, so its supervisor is asked. */
async function isRunning(server: string, by: By, tools: Tools): Promise<boolean> {
  if (by.kind !== 'stack') return runs(server, tools);
  const stack = stackIn(by.folder);
  return stack !== null && (await readStatus(by.folder, stack, tools.signal)).status === 'healthy';
}

async function notUp(folder: string, { signal }: Tools): Promise<string | null> {
  const stack = stackIn(folder);
  if (stack === null) return `there is no stack in ${folder}`;
  const { isUp, status } = await untilUp(folder, stack, { signal, timeoutMs: upMs });
  return isUp ? null : (status.problems[0] ?? 'it is not healthy yet');
}

async function start({ by, hidden }: z.infer<typeof Input>, tools: Tools): Promise<void> {
  if (by.kind === 'stack') {
    writeWanted(by.folder, { ...readWanted(by.folder), state: 'up' });
    await ensureSupervisor(by.folder, tools.signal);
  } else await startWith(by.kind === 'systemd' ? systemctlFor(by, 'start') : by.argv, hidden, tools);
}

function commandFor(by: By): string {
  if (by.kind === 'systemd') return systemctlFor(by, 'start').map(quoted).join(' ');
  return by.kind === 'stack' ? 'rediscue up --detach' : by.argv.map(quoted).join(' ');
}
