import { resolve } from 'node:path';
import { homeOf } from '../../../watch/agent/home.ts';
import { notWritable } from '../../../watch/commands/project.ts';
import { watchErrors } from '../../../watch/errors.ts';
import { addressOf, loginLink, saveCode } from '../../../watch/server/saved-links.ts';
import { ownerOf } from '../../../watch/store/owner.ts';
import type { Call, Outcome, World } from '../../command.ts';
import type { openOptions } from './options.ts';

export async function runOpen({ options }: Call<typeof openOptions>, world: World): Promise<Outcome> {
  const home = homeOf(resolve(world.folder, options.project ?? '.'));
  const address = await addressOf(home).catch(notWritable(home));
  if (ownerOf(home) === null) throw watchErrors.notRunning({});
  if (address === null) throw watchErrors.noDashboard({});
  const url = loginLink(address, await saveCode(home).catch(notWritable(home)));
  return { status: 0, stdout: `${options.json ? JSON.stringify({ schema: 1, url }, null, 2) : url}\n` };
}
