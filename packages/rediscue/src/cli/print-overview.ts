import { startScreen } from './start-screen.ts';
import { terminalOf } from './terminal.ts';

/** `rediscue --help` alone: nothing runs that could fail, be interrupted or take time. */
export function printOverview(): void {
  process.stdout.write(startScreen(terminalOf(process.stdout, process.env, false)));
}
