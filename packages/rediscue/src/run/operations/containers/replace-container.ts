import { isRediscueError } from '../../../common/errors/errors.ts';
import { quoted } from '../../../common/text/quoted.ts';
import { defineOperation, type Way } from '../../plan/operation.ts';
import type { PlannedStart } from '../../plan/start.ts';
import { withServersReason } from '../../restart/failed-start.ts';
import { harmsOfFile } from '../../restart/harms.ts';
import { whenBack } from '../../restart/login.ts';
import { carryData, saveMemory } from '../../runners/containers/carry-data.ts';
import { type Changes, createLike } from '../../runners/containers/create.ts';
import { EngineClient, type Inspected } from '../../runners/containers/engine-client.ts';
import {
  discard,
  kept,
  keptImage,
  remove,
  rename,
  saveDescription,
  saveFiles,
  start,
} from '../../runners/containers/kept.ts';
import { stop } from '../../runners/containers/stop.ts';
import { unsavedInContainer } from '../../runners/processes/held.ts';
import type { Tools } from '../../servers/tools.ts';
import { leftByUndo } from './left-by-undo.ts';
import { replaceByCompose } from './replace-by-compose.ts';
import { answerMs, goBack, Input, mayRunAgain, type Replaced, recover, successorOf } from './replacement.ts';
import { assertStaysUp, isRunning, nameBefore, putBack, tryCreating } from './swap.ts';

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
    const away = start ?? (input.restarts && { restarts: input.restarts });
    if (way === 'do') return { keys: 'own-copy', gone: start ? 'closed connections' : unsavedInContainer, ...away };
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
    const isRefused = (await untilWorking(engine, input, tools)) === null;
    await remove(engine, id);
    const values = (input.next?.settings ?? []).map((each) => `${each.name} ${each.to}`).join(', ');
    const created = `${name} is created again${values && ` with ${values}`}`;
    const text = `${created}${server === null ? '' : `, and ${server} answers`}`;
    // Otherwise, the comparison after the start says what was checked.
    const unchecked =
      isRefused && !input.canLogIn && "Its keys weren't checked: this run has no password that it accepts";
    return { text: [text, unchecked, note].filter(Boolean).join('. '), warning };
  },
  undo: async (input, tools) => {
    const { server } = input;
    const isSwapped = await goBack(
      input,
      tools,
      async () => server === null || untilAnswering(server, input, 'undo', tools),
    );
    const failure = await leftByUndo(input, isSwapped, tools);
    const text = failure === null ? `${input.name} is as it was` : `The old ${input.name} is back`;
    const staying = [input.isPromoted && 'without --replicaof', input.addsLog && 'with --appendonly yes'].filter(
      Boolean,
    );
    return { text: staying.length === 0 ? text : `${text}, but ${staying.join(' and ')}`, failure };
  },
});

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

/**
 * Null if the server refuses our credentials. The reason for a failure is in the log of the container, so it is read
 * before that is removed.
 */
function untilAnswering(server: string, input: Input, way: Way, tools: Tools): Promise<unknown> {
  // The engine lets us in if our user was only in memory. A compose file or an undo may bring another password.
  const takesRefusal = input.canLogIn || input.compose !== null || way === 'undo';
  const wait = (): Promise<unknown> => (takesRefusal ? whenBack(server, tools) : tools.server(server, answerMs));
  return withServersReason(startOf(server, input, way), undefined, tools, wait);
}

/**
 * Null if the new server refuses our credentials. If it exits at its start, the old container comes back. One that runs
 * may have taken writes.
 */
async function untilWorking(engine: EngineClient, input: Input, tools: Tools): Promise<unknown> {
  const { id, name, server, compose } = input;
  const old = kept(id, name, tools);
  const first = await successorOf(engine, old, name);
  try {
    if (server === null) return await assertStaysUp(engine, first?.Id ?? name, name, tools.signal);
    return await untilAnswering(server, input, 'do', tools);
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

/** Files in a tmpfs end with the container. */
async function saveData(engine: EngineClient, old: Inspected, input: Input, tools: Tools): Promise<void> {
  const { id, server, canLogIn, carried } = input;
  if (server === null || !canLogIn || !carried?.isInMemory) return;
  // If somebody has started it since the run began, it came up empty, and the first copy has the data.
  if (old.State.StartedAt === kept(id, input.name, tools).State.StartedAt) await saveMemory(id, server, tools);
  await stop(engine, id);
}

const changesOf = ({ image, publish, isOpened, isPromoted, addsLog }: Input): Changes => ({
  image: image ?? null,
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
    const image = isInside ? keptImage(name, id) : (input.image ?? null);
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
