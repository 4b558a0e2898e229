import { run, type Step } from '../fixes/index.ts';

/**
 * The kernel counts the copy that a fork could need, and refuses it once the server holds a good part of the memory.
 * Under strict accounting it refuses far earlier.
 */
export const refusesFork = (overcommit: number, heldBytes: number, totalBytes: number): boolean =>
  overcommit !== 1 && heldBytes >= totalBytes * (overcommit === 2 ? 0.1 : 0.25);

/** The kernel cuts the queue of connections that wait to be accepted. */
export const cutsQueue = (somaxconn: number, backlog: number): boolean => somaxconn < backlog;

/**
 * The file descriptors that a server reserves in addition to its clients. Source: CONFIG_MIN_RESERVED_FDS in server.h.
 */
export const reservedFiles = 32;

/** The steps that set a kernel setting, now and for every boot. */
const setting = (name: string, value: number, file: string): { value: number; steps: Step[] } => ({
  value,
  steps: [run('sysctl', '-w', `${name}=${value}`), { do: 'write', file, text: `${name} = ${value}` }],
});

export const allowForks = () => setting('vm.overcommit_memory', 1, '/etc/sysctl.d/60-redis.conf');
export const lengthenQueue = (backlog: number) =>
  setting('net.core.somaxconn', Math.max(backlog, 4096), '/etc/sysctl.d/61-redis.conf');
