import { type ChildProcess, execFileSync } from 'node:child_process';
import { eventually } from '../../testbed/index.ts';
import type { App } from './app.ts';

/** A start or a first request may compile the app. */
export const patience = { withinMs: 180_000, everyMs: 250 };
export const hasExited = (child: ChildProcess) => child.exitCode !== null || child.signalCode !== null;
export const listens = () => execFileSync('ss', ['-Hltn', 'sport = 3000']).length > 0;

/** Pages of errors have times and stack traces, so only their status is compared. */
async function get(path: string): Promise<string> {
  try {
    const response = await fetch(`http://127.0.0.1:3000${path}`, {
      headers: { connection: 'close' },
      signal: AbortSignal.timeout(patience.withinMs),
    });
    const body = await response.text();
    return response.ok ? `${response.status} ${body}` : String(response.status);
  } catch (error) {
    if (error instanceof TypeError) return 'no connection';
    throw error;
  }
}

export interface Visit {
  works: boolean;
  responses: string[];
}

/** Uses the app as a customer does, who leaves at the first wrong page. */
export async function visit(app: App, child: ChildProcess, item: string): Promise<Visit> {
  await eventually('the app listens or exits', () => hasExited(child) || listens(), patience);
  const expected = `200 ${item}`;
  const responses: string[] = [];
  for (const page of app.hasWorker ? ['cache', 'order'] : ['cache']) {
    responses.push(await get(`/${page}?item=${item}`));
    if (responses.at(-1) !== expected) return { works: false, responses };
  }
  if (app.hasWorker) await eventually('the job is done', async () => (await get('/shipped')) === expected, patience);
  return { works: true, responses };
}
