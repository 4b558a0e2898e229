import { z } from 'zod';
import { plural } from '../../common/text/plural.ts';
import { quoted } from '../../common/text/quoted.ts';
import { until } from '../../common/time/wait.ts';
import { totalKeys } from '../../redis/index.ts';
import { runErrors } from '../contract/errors.ts';
import { defineOperation } from '../plan/operation.ts';
import { callManager } from '../runners/processes/call-manager.ts';
import { lossByStart } from '../runners/processes/held.ts';
import { finishStart, HiddenSettings, startWith, stateOfStart } from '../runners/processes/hidden-settings.ts';
import { missedFiles, StartData } from '../runners/processes/start-data.ts';
import { isListening, runs } from '../servers/answers.ts';

const Words = z.array(z.string()).min(1);
const Input = z.object({
  server: z.string(),
  start: Words,
  /** Null: the server is asked to stop. */
  stop: Words.nullable(),
  /** How long it may take to load its data. */
  seconds: z.number(),
  /** Its replicas that may have more than its files. */
  replicas: z.array(z.string()).exactOptional(),
  /** Absent if its data folder can't be seen from here. */
  data: StartData.exactOptional(),
  /** Its container, through which its files are copied then. */
  engine: z.string().exactOptional(),
  id: z.string().exactOptional(),
  hidden: HiddenSettings.exactOptional(),
  /** Its log, which says why a start has failed. */
  log: z.string().nullable().exactOptional(),
  /** The file that was repaired, unless it has no data. */
  loads: z.enum(['snapshot', 'log']).exactOptional(),
});

const slowest = 10;
const shutdownMs = 20_000;
const everyMs = 100;

/** Starts a server whose data was repaired or restored, and waits until it has loaded it. */
export const loadData = defineOperation('load-data', Input, {
  describe: ({ server, start, seconds }) => ({
    title: `Start ${server}`,
    changes: [],
    effect: 'safe',
    undo: `Stop ${server}. It saves its data first`,
    commands: [start.map(quoted).join(' ')],
    seconds,
  }),
  loses: lossByStart,
  observe: ({ server, hidden }, tools) => stateOfStart(server, hidden, tools),
  do: async ({ server, start, seconds, hidden, loads }, tools) => {
    if (!(await runs(server, tools))) await startWith(start, hidden, tools);
    const [program = ''] = start;
    const limitMs = Math.max(shutdownMs, seconds * slowest * 1000);
    const running = await tools.server(server, limitMs);
    const isLoaded = async () => (await running.info()).get('loading') !== '1';
    if (!(await until(isLoaded, limitMs, { signal: tools.signal, everyMs })))
      throw runErrors.failed({ program, why: `${server} is still loading its data` });
    const keys = totalKeys(await running.usedDatabases());
    if (keys === 0 && loads !== undefined && missedFiles(await running.info(), loads))
      throw runErrors.failed({ program, why: `${server} has no keys: it didn't load the repaired files` });
    const held = keys === null ? '' : `, with ${plural(keys, 'key')}`;
    return { text: `${server} answers${held}`, ...(await finishStart(server, hidden, tools)) };
  },
  undo: async ({ server, stop }, tools) => {
    if (stop !== null) await callManager(stop, tools);
    else {
      const { connection } = await tools.server(server);
      // The server closes the connection instead of answering.
      await connection.ask([['SHUTDOWN']], { timeoutMs: shutdownMs, signal: tools.signal });
      // After a failed SHUTDOWN, another command on this connection can crash the server.
      connection.close();
    }
    if (!(await until(async () => !(await isListening(server, tools)), shutdownMs, { signal: tools.signal, everyMs })))
      throw runErrors.failed({ program: 'SHUTDOWN', why: `${server} still runs` });
    return `${server} is stopped`;
  },
});
