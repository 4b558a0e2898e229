/** One app: it uses the library until it is killed, and records each call. Its argument is `AppSettings` as JSON. */
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { Random } from '../../../../rediscue/test/stack/soak/random.ts';
import { HistoryFile, now } from '../history-file.ts';
import { type ClientSettings, openClient } from './clients.ts';
import { type App, counters, locks, type Step, sessions, states, watchedList } from './workloads.ts';

export interface AppSettings extends ClientSettings {
  name: string;
  names: string[];
  /** Begins the IDs of its operations. */
  process: string;
  /** The library's main file. */
  library: string;
  /** Whether the blocks share the protected client. Otherwise they have one without `protect`. */
  isShared: boolean;
  /** The `trustMemory` of its sessions. */
  trustMs: number;
  file: string;
  seed: number;
}

const settings = JSON.parse(process.argv[2] ?? '') as AppSettings;
const library: App['library'] = await import(pathToFileURL(settings.library).href).then((all) => all.default ?? all);
const random = new Random(settings.seed);
const file = new HistoryFile(settings.file);
let count = 0;

const record: App['record'] = async (kind, key, call) => {
  count += 1;
  const id = `${settings.process}.${count}`;
  file.write({ call: { id, app: settings.name, process: settings.process, kind, key, start: now() } });
  try {
    const result = await call(id);
    file.write({ answer: { id, end: now(), outcome: 'ok', result } });
    return result;
  } catch (error) {
    const outcome = (error as { mayHaveRun?: unknown }).mayHaveRun === true ? 'unknown' : 'failed';
    file.write({ answer: { id, end: now(), outcome, error: String(error) } });
    return undefined;
  }
};

async function repeat(step: Step, leastMs: number, mostMs: number): Promise<never> {
  for (;;) {
    await step();
    await sleep(random.between(leastMs, mostMs));
  }
}

// The deadline is short, so that many faults outlast it.
const openProtected = () => openClient(settings, (client) => library.protect(client, { deadlineMs: 500 }));
const main = await openProtected();
const watching = await openProtected();
const { redis } = settings.isShared ? main : await openClient(settings, (client) => client);
const app: App = { name: settings.name, names: settings.names, library, redis, random, file, record };
const state = states(app);

const parent = process.ppid;
await Promise.all([
  repeat(counters(app, main.commands), 0, 120),
  repeat(counters(app, main.commands), 0, 120),
  repeat(watchedList(app, watching.commands), 0, 200),
  repeat(state.change, 0, 300),
  repeat(state.change, 0, 300),
  // `readsToLearn` of these take longer than the library needs to notice a logout.
  repeat(state.read, 50, 50),
  repeat(locks(app), 0, 200),
  repeat(sessions(app, settings.trustMs), 0, 80),
  repeat(async () => process.ppid === parent || process.exit(), 1000, 1000),
]);
