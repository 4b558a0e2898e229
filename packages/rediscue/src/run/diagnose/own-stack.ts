import { existsSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { parseEnv } from 'node:util';
import type { Context } from '../../common/command/context.ts';
import { addressText } from '../../common/network/address.ts';
import { targetsFromLayers } from '../../diagnose/sources/files/environment/index.ts';
import type { OwnStack } from '../../diagnose/targets/own-stack.ts';
import { layout } from '../../stack/layout.ts';
import { findMembers } from '../../stack/processes/members.ts';
import { proxyLeadsTo } from '../../stack/proxy/leads-to.ts';
import type { Stack } from '../../stack/stack.ts';
import { readState } from '../../stack/state-file.ts';
import { missingData } from '../../stack/status.ts';
import { supervisorOf } from '../../stack/supervisor/ensure.ts';
import { readWanted } from '../../stack/wanted.ts';

/** The same for a diagnosis, which also follows its proxy, and says how data that are missing can come back. */
export async function diagnosedStack(project: string, context: Context): Promise<OwnStack | null> {
  const found = ownStack(project, context.folder);
  const files = layout(join(project, '.rediscue'));
  const stack = readState<Stack>(files.stack);
  if (found === null || stack === null) return found;
  const port = found.fact.isRunning ? await proxyLeadsTo(files.folder, stack, context.signal) : null;
  const primary = port === null ? null : { host: stack.host, port };
  const own = { ...found, proxy: found.proxy && { ...found.proxy, primary } };
  const data = missingData(files.folder);
  if (data.length === 0) return own;
  const { newestBackup } = await import('../../data/backup/catalogue/newest-of-stack.ts');
  return { ...own, fact: { ...own.fact, missing: { data, backup: await newestBackup(stack, context) } } };
}

/**
 * The stack that `rediscue up` made in the project's own folder, running or not; null where there is none. `folder` is
 * the current one, and `home` that of the stack.
 */
export function ownStack(project: string, folder: string, home = join(project, '.rediscue')): OwnStack | null {
  const files = layout(home);
  const stack = readState<Stack>(files.stack);
  const secrets = readState<{ admin: string }>(files.secrets);
  if (stack === null || secrets === null || !existsSync(files.environment)) return null;
  const text = readFileSync(files.environment, 'utf8');
  const lines = text.split('\n');
  const firstNode = addressText({ host: stack.host, port: stack.nodes[0]?.port ?? 0 });
  const [target] = targetsFromLayers([
    {
      origin: { kind: 'env-file', file: relative(project, files.environment), setting: null },
      values: {
        ...withoutProxy({ ...parseEnv(text) }, stack),
        REDIS_ADMIN_URL: `redis://admin:${secrets.admin}@${firstNode}`,
      },
      place: (name) => ({
        file: relative(project, files.environment),
        line: lines.findIndex((line) => line.startsWith(`${name}=`)) + 1,
      }),
      unset: new Set(),
    },
  ]);
  if (target === undefined) return null;
  const isRunning = findMembers(files, stack).size > 0;
  const fact = {
    folder: project === folder ? null : relative(folder, files.folder),
    host: stack.host,
    ports: [...stack.nodes, ...stack.sentinels, ...(stack.proxy ? [stack.proxy] : [])].map(({ port }) => port),
    isWanted: readWanted(files.folder)?.state === 'up',
    isSupervised: supervisorOf(files.folder) !== null,
    isRunning,
    credentials: relative(folder, files.environment),
  };
  const proxy = stack.proxy === undefined ? null : { at: { host: stack.host, port: stack.proxy.port }, primary: null };
  return { target: { ...target, isOfStoppedStack: !isRunning }, fact, proxy };
}

/** Variables that lead to the servers themselves: through the proxy, only the primary would be checked. */
function withoutProxy(values: NodeJS.Dict<string>, { topology, nodes, proxy }: Stack): NodeJS.Dict<string> {
  if (proxy === undefined) return values;
  const { REDIS_URL: _, REDIS_HOST, REDIS_PORT: __, ...others } = values;
  return topology === 'standalone' ? { ...others, REDIS_HOST, REDIS_PORT: String(nodes[0]?.port) } : others;
}
