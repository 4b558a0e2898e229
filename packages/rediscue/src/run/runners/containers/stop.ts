/**
 * The one way to stop a container. Redis saves on SIGTERM, but the engine sends that only to the first process. A shell
 * ignores it, and a script may exit before Redis has saved. There, Redis gets the signal from us, which needs no login.
 */
import { addAbortSignal } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { readBody } from '../../../common/network/http.ts';
import { stopScript } from '../../../common/os/container-stop-script.ts';
import { poll } from '../../../common/time/wait.ts';
import { startIn } from '../../../diagnose/sources/probes/runtime/container-exec.ts';
import { unframe } from '../../../diagnose/sources/probes/runtime/engine-api.ts';
import { wrapperOf } from '../../../diagnose/sources/probes/runtime/wrapper.ts';
import { runErrors } from '../../contract/errors.ts';
import type { Tools } from '../../servers/tools.ts';
import { refuseChangedFolder } from './changed-folder.ts';
import { EngineClient, type Inspected } from './engine-client.ts';

/** A server may need long to save its data when it stops. The engine would kill it after ten seconds. */
const saveSeconds = { stop: 120, restart: 300 };
const setUpMs = 2000;
const answerMs = 30_000;
/** Podman starts a container that has exited again within this time. */
const restartMs = 1500;
const maxStops = 10;

/** Whether its server runs behind a shell or a script, so that the stop of the engine or of compose isn't enough. */
async function isWrapped(engine: EngineClient, { Id, State, Config }: Inspected): Promise<boolean> {
  if (State.Status !== 'running') return false;
  const started = [Config.Entrypoint ?? [], Config.Cmd ?? []].flat().map(String);
  return (await wrapperOf(engine.container(Id), started, AbortSignal.timeout(answerMs))) !== null;
}

/**
 * Stops a container for good, or throws `run/program-failed`. Returns a warning if its server may not have saved. A
 * container that is stopped or gone is no error.
 */
export async function stop(engine: EngineClient, container: string): Promise<string | null> {
  let warning: string | null = null;
  for (let stops = 0; stops < maxStops; stops += 1) {
    const before = await engine.inspect(container);
    const watchMs = mayBeRestarting(before) ? restartMs : 0;
    warning = (await halt(engine, container, 'stop')) ?? warning;
    const now = await poll(() => engine.inspect(container), isActive, watchMs, { everyMs: 50 });
    if (!isActive(now)) return warning;
  }
  throw runErrors.failed({ program: `the stop of ${container}`, why: 'its container keeps starting again' });
}

const isActive = (container: Inspected | null): boolean =>
  ['running', 'restarting', 'stopping', 'paused'].includes(container?.State.Status ?? '');

/**
 * Between two starts of a restart loop, Podman takes a container for stopped, ignores the stop, and starts it again. A
 * server that has been up for a while isn't in such a loop, so its replacement needn't wait.
 */
function mayBeRestarting(container: Inspected | null): boolean {
  const { Name: policy } = (container?.HostConfig.RestartPolicy ?? {}) as { Name?: string };
  if (container === null || !policy || policy === 'no' || container.State.Status === 'created') return false;
  return container.State.Status !== 'running' || Date.now() - Date.parse(container.State.StartedAt) < setUpMs;
}

/** Stops it with the same care, and starts it again. */
export const restart = (engine: EngineClient, container: string): Promise<string | null> =>
  halt(engine, container, 'restart');

/** Before another program stops it. It is stopped now if that wouldn't let its server save. */
export async function prepareStop(engine: EngineClient, container: Inspected): Promise<string | null> {
  if (await isWrapped(engine, container)) return stop(engine, container.Id);
  await refuseChangedFolder(engine, container);
  return null;
}

/** Before a `docker stop NAME` or `docker compose stop SERVICE` of a journal. Other commands need nothing. */
export async function stopWrapped(argv: readonly string[], tools: Tools): Promise<void> {
  if (!/^(docker|podman)$/.test(argv[0] ?? '') || argv.at(-2) !== 'stop') return;
  const listing = argv[1] === 'compose' ? ['ps', '-q'] : ['inspect', '--format', '{{.Id}}'];
  const { stdout } = await tools.program(argv.toSpliced(-2, 1, ...listing));
  for (const id of stdout.match(/^[0-9a-f]{12,}$/gm) ?? []) {
    const engine = await EngineClient.having(id, tools.signal);
    const found = await engine?.inspect(id);
    const warning = engine && found && (await prepareStop(engine, found));
    if (warning) tools.progress(warning);
  }
}

async function halt(engine: EngineClient, container: string, verb: 'stop' | 'restart'): Promise<string | null> {
  const seconds = saveSeconds[verb];
  const send = (by: EngineClient, query: string): Promise<unknown> =>
    by.send('POST', `/containers/${encodeURIComponent(container)}/${verb}${query}`, undefined, nothingToDo[verb]);
  const before = await engine.inspect(container);
  const isRunning = before?.State.Status === 'running';
  if (isRunning) await refuseChangedFolder(engine, before);
  // The first process of a container ignores signals until it has set itself up.
  const upMs = Date.now() - Date.parse(before?.State.StartedAt ?? '');
  if (isRunning && upMs < setUpMs) await sleep(Math.min(setUpMs - upMs, setUpMs));
  if (!isRunning || !(await isWrapped(engine, before))) {
    const began = performance.now();
    await send(engine, `?t=${seconds}`);
    return isRunning && performance.now() - began >= seconds * 1000 ? mayHaveLost(before, tooSlow(seconds)) : null;
  }
  // Ctrl-C must not leave it frozen, or a restart half done.
  const signal = AbortSignal.timeout(2 * (seconds * 1000 + answerMs));
  const patient = await EngineClient.open(engine.name, signal);
  const result = await stopServer(patient, before, seconds, signal);
  await send(patient, result === 'unreached' ? `?t=${seconds}` : '');
  if (result === 'exited') return null;
  return mayHaveLost(before, result === 'hangs' ? tooSlow(seconds) : 'may not have passed the stop signal on to Redis');
}

const nothingToDo = { stop: [304, 404], restart: [] };

const tooSlow = (seconds: number): string => `didn't stop within ${seconds} s, and was killed`;

const mayHaveLost = ({ Name }: Inspected, why: string): string =>
  `${Name.replace(/^\//, '')} ${why}. Writes since its last save may be lost.`;

async function stopServer(
  engine: EngineClient,
  { Id, HostConfig }: Inspected,
  seconds: number,
  signal: AbortSignal,
): Promise<'exited' | 'hangs' | 'unreached'> {
  // With a shared process table, the script would also find the servers of others.
  if (HostConfig.PidMode && HostConfig.PidMode !== 'private') return 'unreached';
  const send = (name: string): Promise<unknown> => engine.send('POST', `/containers/${Id}/kill?signal=${name}`);
  const runScript = async (): Promise<string> => {
    const command = ['sh', '-c', stopScript, 'sh', String(seconds)];
    const output = addAbortSignal(signal, await startIn(engine.container(Id), command, { hasInput: false }, signal));
    // Only the engine can freeze the first process.
    const [{ body }] = await Promise.all([readBody(output, { maxBytes: 4096, keepsPartial: true }), send('SIGSTOP')]);
    return unframe(body);
  };
  // Whatever the engine refuses here, its own stop still has to be tried.
  const said = await runScript().catch(() => '');
  if (said.includes('server-exited')) return 'exited';
  await send('SIGCONT').catch(() => undefined);
  return said.includes('server-hangs') ? 'hangs' : 'unreached';
}
