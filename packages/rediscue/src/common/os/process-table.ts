import { askProgram } from './ask-program.ts';
import { argumentsOf, hasProc, processIds, procPath, readProc, ticksPerSecond } from './proc.ts';
import { withSystemTools } from './shell.ts';

export interface ProcessRow {
  pid: number;
  parent: number;
  group: number;
  /** It runs, or waits for a processor or a disk. Linux says this only of its first thread. */
  isBusy: boolean;
  /** The processor time of all its threads. Only from /proc. */
  cpuMs?: number;
}

/** The processes that have not exited. Null if there is neither /proc nor a `ps` that works. */
export async function processTable(): Promise<ProcessRow[] | null> {
  return hasProc() ? processIds().flatMap(rowFromProc) : tableFromPs();
}

/** Source: proc(5), fields 3 to 5, 14 and 15 of `stat`. */
function rowFromProc(pid: number): ProcessRow[] {
  const stat = readProc(procPath(pid, 'stat'));
  if (stat === null) return [];
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  const [state = 'X', parent, group] = fields;
  const cpuMs = ((Number(fields[11]) + Number(fields[12])) * 1000) / ticksPerSecond;
  return 'ZXx'.includes(state)
    ? []
    : [{ pid, parent: Number(parent), group: Number(group), isBusy: 'RD'.includes(state), cpuMs }];
}

/** Empty if `ps` fails. The options used here are the same on macOS, the BSDs and Linux. */
async function ps(options: string): Promise<string> {
  const command = withSystemTools(`ps -A ${options}`);
  const { error, stdout } = await askProgram('/bin/sh', ['-c', command], { timeout: 5000, maxBuffer: 2 ** 24 });
  return error === null ? stdout : '';
}

export async function tableFromPs(): Promise<ProcessRow[] | null> {
  const text = await ps('-o pid= -o ppid= -o pgid= -o stat=');
  const rows = [...text.matchAll(/^\s*(\d+)\s+(\d+)\s+(\d+)\s+([^Z\s])/gm)].map(([, pid, parent, group, state]) => ({
    pid: Number(pid),
    parent: Number(parent),
    group: Number(group),
    // A wait for the disk is D on Linux, and U on macOS.
    isBusy: state === 'R' || state === 'D' || state === 'U',
  }));
  return rows.length > 0 ? rows : null;
}

/** The command line of each process. */
export async function commandsFromPs(): Promise<{ pid: number; command: string }[]> {
  const rows = (await ps('-ww -o pid= -o args=')).matchAll(/^ *(\d+) +(.*)$/gm);
  return [...rows].map(([, pid, command = '']) => ({ pid: Number(pid), command: command.trim() }));
}

/** The words of one process's command line. Without /proc, an argument with spaces is several words. */
export async function commandOf(pid: number): Promise<string[]> {
  if (hasProc()) return argumentsOf(pid);
  return (await commandsFromPs()).find((each) => each.pid === pid)?.command.split(/\s+/) ?? [];
}

/** Whether a process was started with this `NAME=value`. Only Linux says. */
export const wasStartedWith = (pid: number, variable: string): boolean =>
  readProc(procPath(pid, 'environ'))?.split('\0').includes(variable) ?? false;
