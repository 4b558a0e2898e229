// The commands of a stack are one part of the published program, because each of them needs most of it.
export { runConnect } from './connect.ts';
export { runDown } from './down.ts';
export { runLogs } from './logs.ts';
export { runCli, runExec } from './programs.ts';
export { runStatus } from './status.ts';
export { runUp } from './up.ts';
