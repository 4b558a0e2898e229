import type { ProcessRow } from '../../../common/os/process-table.ts';

/** With a larger share of a core, the app is at work: a page that is being compiled doesn't hang. */
const idleShare = 0.1;

/** Returns a function that takes each list of the app's processes, and says how many ms they have just been idle. */
export function idleTimer(): (processes: readonly ProcessRow[], nowMs: number) => number {
  let last: { processes: readonly ProcessRow[]; atMs: number } = { processes: [], atMs: 0 };
  return (processes, nowMs) => {
    if (processes === last.processes) return 0;
    const before = new Map(last.processes.map(({ pid, cpuMs }) => [pid, cpuMs]));
    const ms = nowMs - last.atMs;
    last = { processes, atMs: nowMs };
    const isAtWork = ({ pid, isBusy, cpuMs = 0 }: ProcessRow): boolean =>
      isBusy || cpuMs - (before.get(pid) ?? 0) >= idleShare * ms;
    return processes.length === 0 || processes.some(isAtWork) ? 0 : ms;
  };
}
