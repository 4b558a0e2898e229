import { stackLogs } from '../../stack/commands/logs.ts';
import type { Call, Outcome, World } from '../command.ts';
import { logLine } from '../log-line.ts';
import { chosenLines } from './log-options.ts';
import type { logsOptions } from './options.ts';

export async function runLogs({ arguments: words, options }: Call<typeof logsOptions>, world: World): Promise<Outcome> {
  const { dir, follow, json } = options;
  const { names, entries } = stackLogs({ dir, follow, names: words, ...chosenLines(options) }, world);
  const width = Math.max(...names.map((name) => name.length));
  try {
    for await (const entry of entries)
      world.print(`${json ? JSON.stringify(entry) : logLine(entry, width, world.stdout)}\n`);
  } catch (error) {
    if (!world.signal.aborted) throw error;
    return { status: 130, stdout: '' };
  }
  return { status: 0, stdout: '' };
}
