import { basename, dirname } from 'node:path';
import { z } from 'zod';
import { isRediscueError } from '../../../common/errors.ts';
import { quoted } from '../../../common/quoted.ts';
import { poll } from '../../../common/wait.ts';
import { EngineClient, type Inspected } from '../../engine-client.ts';
import { runErrors } from '../../errors.ts';
import { defineOperation, type Way } from '../../operation.ts';
import { readRun } from '../../records.ts';
import { withServersReason } from '../../restart/failed-start.ts';
import { harmsOfFile } from '../../restart/harms.ts';
import { whenBack } from '../../restart/login.ts';
import type { PlannedStart } from '../../restart/start.ts';
import type { Tools } from '../../tools.ts';
import { unsavedInContainer } from '../processes/held.ts';
import { Carried, carryData, mountOf, saveMemory } from './carry-data.ts';
import { type Changes, createLike } from './create.ts';
import { discard, kept, keptImage, remove, rename, saveDescription, saveFiles, start } from './kept.ts';
import { leftSettings } from './left-settings.ts';
import { prepareStop, stop } from './stop.ts';
import { assertStaysUp, isRunning, nameBefore, putBack, swapBack, tryCreating } from './swap.ts';

const Words = z.array(z.string());
const Input = z.object({
  engine: z.string(),
  id: z.string(),
  name: z.string(),
  /** The server that has to answer afterwards; null: none. */
  server: z.string().nullable(),
  /** What changes, for the title: `with port 6379 published`. */
  how: z.string(),
  publish: z.array(z.object({ hostAddress: z.string(), hostPort: z.number(), containerPort: z.number() })),
  isOpened: z.boolean(),
  /** It loses `--replicaof`. An undo leaves it so, because a replica would lose its keys. */
  isPromoted: z.literal(true).exactOptional(),
  /** It gets `--appendonly yes`. An undo leaves it so, because the old command would start without the keys. */
  addsLog: z.literal(true).exactOptional(),
  /** For data that is on no named volume. */
  volume: z.object({ name: z.string(), folder: z.string() }).nullable(),
  /** Somebody can log in to the server now, so that it saves its data first. */
  canLogIn: z.boolean(),
  /** The program that creates it from its file; null: it is created like the old one. */
  compose: Words.nullable(),
  /** Whether the new server loads an append-only file, as its changed file says; null: like the old one. */
  loadsLog: z.boolean().nullable().default(null),
  /** The data that the new container gets, if its own mounts don't have it. */
  carried: Carried.exactOptional(),
  /** What the guard compares with the running server. */
  next: z
    .object({
      file: z.string().nullable(),
      settings: z.array(z.object({ name: z.string(), from: z.string(), to: z.string() })),
      startedAt: z.string(),
      mayDelete: z.boolean(),
      mayLockOut: z.boolean(),
      /** Further names for `PlannedStart`. */
      changes: Words.exactOptional(),
      kept: Words.exactOptional(),
      /** It is a primary, and starts as a replica of this server. */
      demotedTo: z.string().exactOptional(),
    })
    .exactOptional(),
});
type Input = z.infer<typeof Input>;

/** `note`: what became of its data. `warning`: the old server may not have saved. */
type Replaced = { note: string | null; warning: string | null };

const answerMs = 60_000;
const stoppingMs = 3000;

/** Creates a container again: with other ports or another command, or from its changed file. */
export const replaceContainer = defineOperation('replace-container', Input, {
  describe: ({ id, name, how, compose, publish, volume, carried, next }) => ({
    title: `Create the container ${name} again, ${how}`,
    changes: [
      ...(next?.settings ?? []).map(({ name: what, from, to }) => ({ what, from, to })),
      ...(carried?.use === 'volume' ? [{ what: 'keys', from: 'those in use', to: 'those in its new volume' }] : []),
      ...publish.map(({ hostAddress, hostPort, containerPort }) => ({
        what: `port ${containerPort} of ${name}`,
        from: null,
        to: `${hostAddress}:${hostPort}`,
      })),
    ],
    effect: 'disruptive',
    saves:
      `how ${name} was created, and its files as the image ${keptImage(name, id)}. Its volumes stay` +
      (carried && carried.use !== 'volume'
        ? ', and a new data folder gets a copy of the data. Data files that it has move to a subfolder'
        : ''),
    undo: `Create ${name} again as it was${volume === null ? '' : `. Newer data stays in the volume ${volume.name}`}`,
    // By itself, compose carries no data over.
    commands: compose === null || carried ? [] : [compose.map(quoted).join(' ')],
    seconds: 10,
  }),
  loses: (input, way) => {
    const { server, canLogIn, carried } = input;
    const start = server !== null && canLogIn ? { start: startOf(server, input, way) } : null;
    const dropsKeys = carried?.isInMemory || carried?.use === 'volume' || input.next?.demotedTo !== undefined;
    if (way === 'do' && server !== null && canLogIn && dropsKeys)
      return { keys: [{ server, by: 'removing' }], gone: 'closed connections', ...start };
    if (way === 'do') return { keys: 'own-copy', gone: start ? 'closed connections' : unsavedInContainer, ...start };
    // The old container comes back with its old files.
    return server === null
      ? { keys: 'unknown', gone: 'data that was only inside the new container' }
      : { keys: [{ server, by: 'removing' }], ...start };
  },
  observe: async ({ engine, id }, { signal }) => ({
    is: (await (await EngineClient.open(engine, signal)).inspect(id)) === null ? 'after' : 'before',
  }),
  foresee: async ({ engine, id, server, canLogIn, next }, tools, way) =>
    way === 'do' && server !== null && canLogIn && next
      ? harmsOfFile({ ...next, server, by: { kind: 'container', engine, id, startedAt: next.startedAt } }, tools)
      : [],
  // The old container is removed last.
  isRepeatable: true,
  save: async ({ engine, id, name }, tools) => {
    await saveDescription(await EngineClient.open(engine, tools.signal), id, name, tools);
    return null;
  },
  do: async (input, tools) => {
    const { engine: named, id, name, server, compose } = input;
    const engine = await EngineClient.open(named, tools.signal);
    const old = await engine.inspect(id);
    if (old !== null && isRunning(old)) {
      if (compose === null) await tryCreating(engine, id, (trial) => createLike(engine, trial, old, changesOf(input)));
      await saveData(engine, old, input, tools);
    }
    // Ctrl-C counts between two requests, so that it is known what to put back.
    const patient = await EngineClient.open(named, new AbortController().signal);
    const { note, warning } = await (compose === null
      ? replace(patient, input, tools)
      : replaceByCompose(patient, compose, input, tools));
    await untilWorking(engine, input, tools);
    await remove(engine, id);
    const values = (input.next?.settings ?? []).map((each) => `${each.name} ${each.to}`).join(', ');
    const created = `${name} is created again${values && ` with ${values}`}`;
    const text = `${created}${server === null ? '' : `, and ${server} answers`}`;
    return { text: note ? `${text}. ${note}` : text, warning };
  },
  undo: async (input, tools) => {
    const { server } = input;
    await goBack(input, tools, async () => server === null || untilAnswering(server, input, 'undo', tools));
    const left = [await leftByUndo(input, tools), await leftByFiles(input, tools)];
    const failure = left.filter((each) => each !== null).join('. ') || null;
    const text = failure === null ? `${input.name} is as it was` : `The old ${input.name} is back`;
    const staying = [input.isPromoted && 'without --replicaof', input.addsLog && 'with --appendonly yes'].filter(
      Boolean,
    );
    return { text: staying.length === 0 ? text : `${text}, but ${staying.join(' and ')}`, failure };
  },
});

/** What the old container had only in memory. */
async function leftByUndo({ name, server, canLogIn, carried, next }: Input, tools: Tools): Promise<string | null> {
  if (carried?.isInMemory) return `${name} is empty, because its data was on a tmpfs. Restore the copy`;
  if (next?.demotedTo === undefined || server === null || !canLogIn) return null;
  const at = await whenBack(server, tools);
  if (at !== null && (await at.info()).get('role') === 'master') return `${name} has the keys of ${next.demotedTo}`;
  // With a copy, the run's notes have the steps back.
  const hasCopy = readRun(dirname(tools.folder), basename(tools.folder)).copies.length > 0;
  const advice = hasCopy ? '' : '. Remove its replicaof, and create it again';
  return `${name} is still a replica, and refuses writes${advice}`;
}

async function leftByFiles({ id, name, server, next }: Input, tools: Tools): Promise<string | null> {
  const all = server === null ? [] : await leftSettings(id, server, tools);
  const left = all.filter((each) => each !== 'replicaof' || next?.demotedTo === undefined);
  return left.length === 0 ? null : `${name} has read its files again, so this isn't as before: ${left.join(', ')}`;
}

function startOf(server: string, input: Input, way: Way): PlannedStart {
  const { engine, id, name, compose, carried, loadsLog, next, isOpened } = input;
  const { settings = [], changes: more = [], kept: inMemory = [], mayDelete = false, mayLockOut = false } = next ?? {};
  const ofFile = compose === null ? [] : ['users', 'appendonly', 'save'].filter((each) => !inMemory.includes(each));
  const changes = [...settings.map(({ name }) => name), ...more, ...ofFile, ...(way === 'undo' ? ['keys'] : [])];
  if (compose !== null || isOpened || way === 'undo') changes.push('settings');
  const data: 'saved' | 'moved' | undefined = way === 'undo' || carried?.isInMemory ? 'saved' : carried && 'moved';
  // Compose may pull an image first.
  const running = { changes, kept: inMemory, loadsLog, stopsAtOnce: compose === null, ...(data && { data }) } as const;
  return { server, running, container: { engine, id, name }, mayDelete, mayLockOut };
}

async function goBack(input: Input, tools: Tools, untilReady?: () => Promise<unknown>): Promise<void> {
  const { engine: named, id, name, isPromoted = false, addsLog = false, compose } = input;
  const engine = await EngineClient.open(named, tools.signal);
  const successor = await successorOf(engine, kept(id, name, tools), name);
  // It was put back after a failure, and may have newer data inside than its image.
  const isBack = compose !== null && isPutBack(successor, input) && isRunning(successor);
  await swapBack(engine, { id, name, isPromoted, addsLog, successor, isBack, untilReady }, tools);
}

/** The reason for a failure is in the log of the container, so it is read before that is removed. */
function untilAnswering(server: string, input: Input, way: Way, tools: Tools): Promise<unknown> {
  // The engine lets us in if our user was only in memory. An undo may bring back another password.
  const takesRefusal = input.canLogIn || way === 'undo';
  const wait = (): Promise<unknown> => (takesRefusal ? whenBack(server, tools) : tools.server(server, answerMs));
  return withServersReason(startOf(server, input, way), undefined, tools, wait);
}

/** If the new server exits at its start, the old container comes back. One that runs may have taken writes. */
async function untilWorking(engine: EngineClient, input: Input, tools: Tools): Promise<void> {
  const { id, name, server, compose } = input;
  const old = kept(id, name, tools);
  const first = await successorOf(engine, old, name);
  try {
    if (server === null) await assertStaysUp(engine, first?.Id ?? name, name, tools.signal);
    else await untilAnswering(server, input, 'do', tools);
  } catch (error) {
    if (tools.signal.aborted || !isRediscueError(error)) throw error;
    const now = await successorOf(engine, old, name);
    // A restart policy keeps a server that exits running for moments.
    const isUp = isRunning(now) && now?.State.StartedAt === first?.State.StartedAt;
    if (isUp && server !== null) await remove(engine, id);
    else if (compose === null && (await engine.inspect(id)) !== null)
      await putBack(engine, id, name, mayRunAgain(old, input));
    else if (compose !== null && mayRunAgain(old, input)) await recover(input, tools);
    throw error;
  }
}

/** Goes back after a failure, also after Ctrl-C. */
async function recover(input: Input, tools: Tools): Promise<void> {
  tools.progress(`Putting the old ${input.name} back`);
  await goBack(input, { ...tools, signal: AbortSignal.timeout(answerMs) });
}

/** Compose never creates a container from the files of the old one. */
const isPutBack = (now: Inspected | null, { id, name }: Pick<Input, 'id' | 'name'>): boolean =>
  now?.Config.Image.endsWith(keptImage(name, id)) === true;

/** Files in a tmpfs end with the container. */
async function saveData(engine: EngineClient, old: Inspected, input: Input, tools: Tools): Promise<void> {
  const { id, server, canLogIn, carried } = input;
  if (server === null || !canLogIn || !carried?.isInMemory) return;
  // If somebody has started it since the run began, it came up empty, and the first copy has the data.
  if (old.State.StartedAt === kept(id, input.name, tools).State.StartedAt) await saveMemory(id, server, tools);
  await stop(engine, id);
}

/** If compose can't make or start a new container, the old one runs again. */
async function replaceByCompose(
  engine: EngineClient,
  compose: readonly string[],
  input: Input,
  tools: Tools,
): Promise<Replaced> {
  const { id, name, carried } = input;
  const old = kept(id, name, tools);
  const withOption = (from: string, to: string) => compose.map((word) => (word === from ? to : word));
  const present = await engine.inspect(id);
  if (isPutBack(await successorOf(engine, old, name), input))
    throw runErrors.notPossible({
      why: `${name} was put back after a failure. Begin again with \`rediscue run recreate-container\``,
      instead: null,
    });
  let warning: string | null = null;
  let isCopying = false;
  try {
    if (present !== null) {
      await removeUnfinished(engine, input);
      // The image has to have what the server writes last. Otherwise it runs on while compose pulls an image.
      const isInside = carried && mountOf(old, carried.folder) === undefined;
      // Nobody could ask it to save, and compose doesn't say when it kills a server that can't.
      const isUnsaved = input.server !== null && !input.canLogIn;
      warning = await (isInside || isUnsaved ? stop(engine, id) : prepareStop(engine, present));
      await saveFiles(engine, id, name);
      await runCompose(carried ? withOption('-d', '--no-start') : compose, tools);
    }
    const now = await successorOf(engine, old, name);
    if (now === null || now.Id === id)
      throw runErrors.failed({ program: compose.slice(0, 2).join(' '), why: `it didn't replace ${name}` });
    isCopying = true;
    const note = carried ? await carryData(engine, input, carried, now, tools) : null;
    isCopying = false;
    // Compose adds configs and secrets when it starts a container.
    if (carried) await runCompose(withOption('--force-recreate', '--no-recreate'), tools);
    await start(engine, now.Id);
    return { note, warning };
  } catch (error) {
    // Without its copy, whoever starts the new container would get an empty Redis.
    if (isCopying && !carried?.isInMemory) await recover(input, tools);
    else if (mayRunAgain(old, input)) {
      // The engine goes on with a stop that compose has asked for before Ctrl-C.
      const waitMs = tools.signal.aborted ? stoppingMs : 0;
      const read = () => successorOf(engine, old, name);
      const now = await poll(read, (each) => !isRunning(each), waitMs, { signal: AbortSignal.timeout(answerMs) });
      // One that runs may have taken writes.
      if (!isRunning(now)) await recover(input, tools);
      if (now?.Id === id) await removeUnfinished(engine, input);
    }
    throw error;
  }
}

/** Compose first creates the new container under this name. If that stays beside the old one, its next `up` fails. */
async function removeUnfinished(engine: EngineClient, { id, name }: Input): Promise<void> {
  const unfinished = await engine.inspect(`${id.slice(0, 12)}_${name}`);
  if (unfinished?.State.Status === 'created') await remove(engine, unfinished.Id);
}

/** With a tmpfs, it would start empty. The copy of its memory waits for a resume. */
const mayRunAgain = (old: Inspected, { carried }: Input): boolean =>
  old.State.Status === 'running' && !carried?.isInMemory;

/** The compose file may give the service's container another name now. */
async function successorOf(engine: EngineClient, { Config }: Inspected, name: string): Promise<Inspected | null> {
  const named = await engine.inspect(name);
  const label = Object.entries(Config.Labels ?? {})
    .filter(([key]) => /^com\.docker\.compose\.(project|service|oneoff|container-number)$/.test(key))
    .map(([key, value]) => `${key}=${value}`);
  if (named !== null || label.length < 2) return named;
  const filters = encodeURIComponent(JSON.stringify({ label }));
  const [found] = (await engine.send('GET', `/containers/json?all=1&filters=${filters}`)) as { Id: string }[];
  return found === undefined ? null : engine.inspect(found.Id);
}

const changesOf = ({ publish, isOpened, isPromoted, addsLog }: Input): Changes => ({
  publish,
  isOpened,
  isPromoted: isPromoted === true,
  addsLog: addsLog === true,
});

/** Starts the new container, and keeps the old one under another name. After a failure or Ctrl-C, that runs again. */
async function replace(engine: EngineClient, input: Input, tools: Tools): Promise<Replaced> {
  const { id, name, volume, canLogIn, carried } = input;
  const [old, named] = [await engine.inspect(id), await engine.inspect(name)];
  // The new container of an interrupted run may have taken writes.
  const isStarted = named?.Id !== id && isRunning(named) && !isRunning(old);
  if (old === null || isStarted) return start(engine, name).then(() => ({ note: null, warning: null }));
  let note: string | null = null;
  let warning: string | null = null;
  try {
    tools.signal.throwIfAborted();
    warning = await stop(engine, id);
    await saveFiles(engine, id, name);
    tools.signal.throwIfAborted();
    if ((await engine.inspect(name))?.Id === id) await rename(engine, id, nameBefore(name));
    // An interrupted run may have created a part of it.
    else await discard(engine, name);
    // If nobody can log in, nobody says where the data is.
    const isInside = (volume !== null && !carried) || (!canLogIn && (await hasDataInside(engine, id)));
    const image = isInside ? keptImage(name, id) : null;
    await createLike(engine, name, kept(id, name, tools), { ...changesOf(input), volume, image });
    const now = await engine.inspect(name);
    if (carried && now !== null) note = await carryData(engine, input, carried, now, tools);
    tools.signal.throwIfAborted();
    await start(engine, name);
  } catch (error) {
    await putBack(engine, id, name, mayRunAgain(kept(id, name, tools), input));
    throw error;
  }
  return { note, warning };
}

/** Redis has saved data in the container, and not in a volume. */
async function hasDataInside(engine: EngineClient, id: string): Promise<boolean> {
  const changes = (await engine.send('GET', `/containers/${id}/changes`)) as { Path: string }[] | null;
  return (changes ?? []).some(({ Path }) => /\.(rdb|aof)$/.test(Path));
}

async function runCompose(argv: readonly string[], tools: Tools): Promise<void> {
  const { status, stderr, stdout } = await tools.program(argv, { timeoutMs: 300_000 });
  if (status === 0) return;
  const why = status === 127 ? "it isn't installed" : (stderr.trim() || stdout.trim()).split('\n').at(-1);
  throw runErrors.failed({ program: argv.slice(0, 2).join(' '), why: (why ?? '').slice(0, 200) });
}
