/**
 * Milliseconds of processor time that this thread has used so far. Unlike the clock, it doesn't count the time of other
 * programs.
 */
export function cpuMs(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1000;
}
