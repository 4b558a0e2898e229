import { runInTerminal } from '../../common/in-terminal/run.ts';
import { stackEnvironment } from '../../stack/commands/exec.ts';
import { stackCli } from '../../stack/commands/redis-cli.ts';
import type { Call, Outcome, World } from '../command.ts';
import type { cliOptions, execOptions } from './options.ts';

export async function runExec({ arguments: argv, options }: Call<typeof execOptions>, world: World): Promise<Outcome> {
  const environment = await stackEnvironment(options, world);
  return { status: await runInTerminal(argv, { folder: world.folder, environment }), stdout: '' };
}

export async function runCli({ arguments: words, options }: Call<typeof cliOptions>, world: World): Promise<Outcome> {
  const { dir, target, admin } = options;
  const { argv, environment } = await (target === undefined
    ? stackCli({ dir, words, admin }, world)
    : (await import('../../stack/commands/target-cli.ts')).targetCli({ target, words, admin }, world));
  return { status: await runInTerminal(argv, { folder: world.folder, environment }), stdout: '' };
}
