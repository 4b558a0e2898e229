// `guard.ts ID`, in a project's folder: undoes that run unless somebody confirms it, whatever becomes of the terminal.
// The name of its Redis comes by standard input, as it may hold a password.
import { text } from 'node:stream/consumers';
import type { GuardRequest } from './start-guard.ts';

const [id = ''] = process.argv.slice(2);
const { target }: GuardRequest = JSON.parse(await text(process.stdin));
const { guardRun } = await import('../index.ts');
await guardRun(id, target);
process.exit(0);
