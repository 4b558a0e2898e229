import { openStack } from '../../stack/open-stack.ts';
import type { Call, Outcome, World } from '../command.ts';
import type { statusOptions } from './options.ts';
import { currentStatus, readEvents, statusDocument, statusLines } from './seen-status.ts';
import { watchStatus } from './watch-status.ts';

export async function runStatus({ options }: Call<typeof statusOptions>, world: World): Promise<Outcome> {
  if (options.watch) return watchStatus(options.dir, options.json, world);
  const seen = await currentStatus(openStack(options.dir, world), world, readEvents);
  const text = options.json
    ? JSON.stringify(statusDocument(seen), null, 2)
    : statusLines(seen, world.stdout).join('\n');
  return { status: seen.status.status === 'healthy' ? 0 : 1, stdout: `${text}\n` };
}
