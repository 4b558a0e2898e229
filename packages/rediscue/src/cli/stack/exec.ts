import { parseEnv } from 'node:util';
import { until } from '../../common/wait.ts';
import { groupsOf, isReadOnlyUse } from '../../diagnose/files/environment/names.ts';
import { stackCommandErrors } from '../../stack/commands/errors.ts';
import { accessTo, environmentText } from '../../stack/connect/index.ts';
import { secretsOf } from '../../stack/files/index.ts';
import { layout } from '../../stack/layout.ts';
import { type OpenedStack, openStack } from '../../stack/open-stack.ts';
import { findMembers, isProxyListening } from '../../stack/processes/members.ts';
import type { Call, Outcome, World } from '../command.ts';
import { runProgram } from '../run-program.ts';
import type { execOptions } from './options.ts';

/** The supervisor starts the proxy again sooner. */
const patienceMs = 5000;
const everyMs = 50;

export async function runExec({ arguments: words, options }: Call<typeof execOptions>, world: World): Promise<Outcome> {
  const opened = openStack(options.dir, world);
  const { folder, shown, stack } = opened;
  const files = layout(folder);
  if (findMembers(files, stack).size === 0) throw stackCommandErrors.stopped({ folder: shown });
  if (stack.topology !== 'cluster') {
    if (stack.proxy === undefined) throw stackCommandErrors.noProxy({ folder: shown });
    // It may have been killed a moment ago.
    if (!(await until(() => isProxyListening(files, stack), patienceMs, { everyMs })))
      throw stackCommandErrors.proxyDown({ folder: shown, port: stack.proxy.port });
  }
  const environment = await environmentIn(opened, world.environment);
  return { status: await runProgram(words, { folder: world.folder, environment }), stdout: '' };
}

/** Settings that are right for any server. */
const ofProgram = new Set(['DB', 'ENABLED', 'DISABLED']);

/**
 * The environment with the stack's settings in place of those for another Redis: a program may prefer a variable that
 * the stack doesn't set.
 */
async function environmentIn({ folder, stack }: OpenedStack, given: World['environment']): Promise<NodeJS.ProcessEnv> {
  const access = accessTo(stack, folder);
  const others = groupsOf(given)
    .filter(({ use }) => use === null || isReadOnlyUse(use))
    .flatMap(({ names }) => [...names].flatMap(([setting, name]) => (ofProgram.has(setting) ? [] : [name])));
  return {
    ...Object.fromEntries(Object.entries(given).filter(([name]) => !others.includes(name))),
    ...(stack.tls && !given.NODE_EXTRA_CA_CERTS ? { NODE_EXTRA_CA_CERTS: access.authority } : {}),
    ...parseEnv(environmentText(access, (await secretsOf(folder)).app)),
    // The text has it as a shell reads it, which is different if the path contains a quote.
    ...(stack.tls ? { REDIS_TLS_CA_FILE: access.authority } : {}),
  };
}
