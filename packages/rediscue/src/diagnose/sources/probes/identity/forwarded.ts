import { isForwarder, isTunnel } from '../../../../common/names/forwarders.ts';
import { sharesOurFiles } from '../../../../common/os/local-server.ts';
import { hasProc } from '../../../../common/os/proc.ts';
import { byInfo } from '../host/find-server.ts';
import { listenersByLsof } from '../host/lsof-listeners.ts';
import { containerOf } from '../host/process-fact.ts';
import { readMachine, type ServerProcess } from '../host/processes.ts';
import { isServerProgram } from './listening-program.ts';

type Info = Readonly<Record<string, string>>;

/**
 * The test of identity for a server at an address of this machine, where `programs` listen. Returns the one that
 * forwards the address to another machine, or null if none is seen to. Our files, containers and loopback addresses are
 * not those of such a server.
 */
export async function forwarderAmong(
  programs: readonly string[],
  askInfo: () => Promise<Info | undefined>,
): Promise<string | null> {
  const program = programs.find(isForwarder);
  if (program === undefined) return null;
  const info = await askInfo();
  if (info?.process_id === undefined) return isTunnel(program) ? program : null;
  // Without /proc, no start time tells two servers apart, so a tunnel always counts as leading elsewhere.
  const isHere = hasProc() ? runsHere(info) : !isTunnel(program) && (await listensHere(info));
  return isHere ? null : program;
}

/** The process that the server names is a server here too, on the port that it names. */
async function listensHere(info: Info): Promise<boolean> {
  const port = Number(info.tcp_port);
  const listeners = sharesOurFiles(info) && port > 0 ? await listenersByLsof(port) : [];
  return listeners.some(({ pid, name }) => pid === Number(info.process_id) && isServerProgram(name));
}

const runsHere = (info: Info): boolean =>
  processesNamedBy(info).some(({ isElsewhere, pid }) => !isElsewhere || containerOf(pid) !== null);

/** The visible servers that have the process ID and the start time of this one. */
export function processesNamedBy(info: Info): ServerProcess[] {
  // The reply may be seconds old.
  const now = Number(info.server_time_usec) / 1000 || Date.now();
  // One by one: containers that started together look the same, and any of them will do.
  return readMachine(0).servers.filter((server) => byInfo([server], info, now) !== null);
}

/** INFO counts whole seconds, and an entry point may work for a while before it starts the server. */
const [earlierMs, laterMs] = [3000, 60_000];

/** Whether a forwarded server may be this container's after all: Colima and Lima publish ports with `ssh`. */
export function mayRunIn({ state, startedAt }: { state: string; startedAt: string | null }, info: Info): boolean {
  // By the server's clock, which the engine of its container shares.
  const began = (Number(info.server_time_usec) / 1000 || Date.now()) - Number(info.uptime_in_seconds) * 1000;
  const delayMs = began - Date.parse(startedAt ?? '');
  return state === 'running' && (Number.isNaN(delayMs) || (delayMs > -earlierMs && delayMs < laterMs));
}
