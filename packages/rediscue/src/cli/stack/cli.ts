import { stackCommandErrors } from '../../stack/commands/errors.ts';
import { accessTo } from '../../stack/connect/index.ts';
import { secretsOf } from '../../stack/files/index.ts';
import { layout } from '../../stack/layout.ts';
import { type OpenedStack, openStack } from '../../stack/open-stack.ts';
import { findMembers } from '../../stack/processes/members.ts';
import { readStatus } from '../../stack/status.ts';
import type { Call, Outcome, World } from '../command.ts';
import { findCli, refuseOtherServer, runRedisCli } from '../redis-cli.ts';
import type { cliOptions } from './options.ts';

export async function runCli({ arguments: words, options }: Call<typeof cliOptions>, world: World): Promise<Outcome> {
  const opened = openStack(options.dir, world);
  const { folder, shown, stack } = opened;
  refuseOtherServer(words);
  if (findMembers(layout(folder), stack).size === 0) throw stackCommandErrors.stopped({ folder: shown });
  const program = await findCli(stack.server, world.environment.PATH);
  const user = options.admin ? 'admin' : 'app';
  const args = [...(await addressOf(opened, world.signal)), '--user', user];
  return runRedisCli({ program, args, words, password: (await secretsOf(folder))[user] }, world);
}

/** The proxy follows each new primary, so a shell stays usable after a failover. */
async function addressOf({ folder, shown, stack }: OpenedStack, signal: AbortSignal): Promise<string[]> {
  const { proxy, primary } = await readStatus(folder, stack, signal);
  const at = proxy?.state === 'running' ? proxy : primary;
  if (at === null) throw stackCommandErrors.noPrimary({ folder: shown });
  return [
    ...['-h', at.host, '-p', String(at.port)],
    ...(stack.topology === 'cluster' ? ['-c'] : []),
    ...(stack.tls ? ['--tls', '--cacert', accessTo(stack, folder).authority] : []),
  ];
}
