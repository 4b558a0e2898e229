import { signalWithin } from '../../../common/deadline.ts';
import { asObject } from '../../../common/json.ts';
import { serverImageOf } from '../../../common/server-images.ts';
import type { ContainerFact } from '../../../facts/containers.ts';
import type { ContainerAt } from './engine.ts';
import { callEngine, EngineUnavailable, getJson } from './engine-api.ts';

const textsIn = (value: unknown): string[] => (Array.isArray(value) ? value.map(String) : []);

const server = /^(\S*\/)?(redis|valkey|keydb)-server( |$)/;
/** These pass a signal on to their child, and wait for it. */
const init = /^(\S*\/)?(tini(-static)?|(docker|podman|dumb)-init|catatonit)( |$)/;

/**
 * The engine sends its stop signal only to the first process of a container. This is the command line of what stands
 * between that signal and the server; it may have a password. Null: nothing does, or the list shows no server.
 */
export function wrapperIn(top: unknown): string | null {
  const { Titles: titles, Processes: rows } = asObject(top);
  const [Titles, Processes] = [textsIn(titles), Array.isArray(rows) ? rows.map(textsIn) : []];
  const last = Titles.length - 1;
  const all = Processes.map((row) => {
    // Some versions of Podman don't split a row into its columns.
    const cells = row.length === Titles.length ? row : row.join(' ').trim().split(/\s+/);
    const [pid, parent] = ['PID', 'PPID'].map((title) => cells[Titles.indexOf(title)]);
    return { pid, parent, command: cells.slice(last).join(' ').trim() };
  });
  const parents = new Set(all.filter(({ command }) => server.test(command)));
  for (const { parent, command } of parents) {
    if (!server.test(command) && !init.test(command)) return command;
    const next = all.find(({ pid }) => pid !== undefined && pid === parent);
    if (next !== undefined) parents.add(next);
  }
  return null;
}

/** `wrapperIn` for a running container. Null also if the engine doesn't list its processes. */
export async function wrapperOf({ address, id }: ContainerAt, signal: AbortSignal): Promise<string | null> {
  try {
    // By default, Podman needs a `ps` in the image. Docker doesn't know these arguments.
    const isPodman = /libpod/i.test((await callEngine(address, { path: '/_ping' }, signal)).server);
    const query = isPodman ? '?ps_args=pid,ppid,args' : '';
    return wrapperIn((await getJson(address, `/containers/${id}/top${query}`, signal)).value);
  } catch (error) {
    if (error instanceof EngineUnavailable) return null;
    throw error;
  }
}

type Entry = ContainerFact['containers'][number];

const listMs = 1000;
const shellLine = /(^|[ /])(a|ba|da)?sh (-\w+ )*-\w*c\w* /;
const isStack = (image: string): boolean => serverImageOf(image)?.family === 'stack';

/** Only what is known to lose the signal: any other script may pass it on with `trap`, which can't be seen here. */
export function lossIn(wrapper: string, image: string): Entry['stopLostIn'] {
  if (shellLine.test(wrapper)) return /\b(trap|source|eval)\b| \. /.test(wrapper) ? undefined : 'shell';
  return isStack(image) && /sh \/entrypoint\.sh$/.test(wrapper) ? 'stack-script' : undefined;
}

/** A list of processes takes time, so it is only asked for where the command or the image gives a reason. */
export async function stopLossOf(
  address: ContainerAt['address'],
  { id, state, command, image }: Pick<Entry, 'id' | 'state' | 'command' | 'image'>,
  signal: AbortSignal,
): Promise<Pick<Entry, 'stopLostIn'>> {
  if (state !== 'running' || !(shellLine.test(command.join(' ')) || isStack(image))) return {};
  const wrapper = await wrapperOf({ address, id }, signalWithin(listMs, signal));
  const stopLostIn = wrapper === null ? undefined : lossIn(wrapper, image);
  return stopLostIn ? { stopLostIn } : {};
}
