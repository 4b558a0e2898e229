import { existsSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { namesIn, procPath, readProc as textOf } from '../../common/os/proc.ts';
import { readMachine } from '../../diagnose/sources/probes/host/processes.ts';
import type { Engine } from '../../diagnose/sources/probes/runtime/engine.ts';
import type { LocalServer } from '../../diagnose/targets/found/offers.ts';
import { realFolder } from '../../redis/target/compose-origin.ts';
import { schemeOf } from '../../redis/target/index.ts';
import { primaryName } from '../stack.ts';

const renderedIn = (project: string): string[] =>
  ['.', 'compose', 'systemd', 'deploy/compose', 'deploy/systemd']
    .map((at) => join(project, at))
    .filter((folder) => existsSync(join(folder, 'server/start-node.sh')));

export const hasRenderedStack = (project: string): boolean => renderedIn(project).length > 0;

/** The stacks of `render compose` and `render systemd` in this folder that run on this machine. */
export async function runningStacks(
  project: string,
  engines: readonly Engine[],
  signal: AbortSignal,
): Promise<LocalServer[]> {
  const found: LocalServer[] = [];
  for (const folder of renderedIn(project)) {
    // Only servers that run from these files count: another one on their port must not get the password.
    const members = existsSync(join(folder, 'machines')) ? units(folder) : await containers(folder, engines, signal);
    const sentinels = members.filter(({ isSentinel }) => isSentinel);
    const isCluster = existsSync(join(folder, 'server/cluster.sh'));
    const ofNodes = isCluster ? 'cluster' : 'server';
    const kind = sentinels.length > 0 ? 'sentinel' : ofNodes;
    const addresses = (kind === 'sentinel' ? sentinels : members).map(({ address }) => address).toSorted();
    if (addresses.length === 0) continue;
    const authority = join(folder, 'secrets/ca.crt');
    const tls = members.some((member) => member.tls);
    found.push({
      url:
        `${schemeOf(kind, tls).name}://${addresses.slice(0, kind === 'server' ? 1 : 3).join(',')}` +
        `${kind === 'sentinel' ? `/${primaryName}` : ''}?user=admin${tls ? `&cacert=${encodeURI(authority)}` : ''}`,
      state: `The stack of ${relative(project, folder) || 'this folder'} is running`,
      passwordFile: join(folder, 'secrets/admin'),
    });
  }
  return found;
}

interface Member {
  address: string;
  isSentinel: boolean;
  tls: boolean;
}

function units(folder: string): Member[] {
  return readMachine(0).servers.flatMap(({ pid }) => {
    const unit = /\/(([^/]+)-(?:node|sentinel))@([\w-]+)\.service$/m.exec(textOf(procPath(pid, 'cgroup')) ?? '');
    if (unit === null) return [];
    const [, template, stack, member = ''] = unit;
    const installed = textOf(`/etc/rediscue/${stack}/${member}.env`);
    const service = textOf(join(folder, `${template}@.service`));
    const isInstalled = (host: string) => textOf(join(folder, 'machines', host, `${member}.env`)) === installed;
    if (installed === null || service === null || !namesIn(join(folder, 'machines'))?.some(isInstalled)) return [];
    return {
      address: ['HOST', 'PORT'].map((name) => new RegExp(`^REDISCUE_${name}=(.*)`, 'm').exec(installed)?.[1]).join(':'),
      isSentinel: member.startsWith('sentinel'),
      tls: service.includes('REDISCUE_TLS=%d'),
    };
  });
}

async function containers(folder: string, engines: readonly Engine[], signal: AbortSignal): Promise<Member[]> {
  const members: Member[] = [];
  const tls = textOf(join(folder, 'compose.yaml'))?.includes('REDISCUE_TLS') ?? false;
  for (const engine of engines)
    for (const { id, command, hostPorts } of engine.listed) {
      if (hostPorts.length === 0 || !command.includes('/etc/rediscue/start-')) continue;
      const files = (await engine.inspect(id, signal))?.composeFiles ?? [];
      if (files.some((file) => realFolder(dirname(file)) === realFolder(folder)))
        members.push({ address: `127.0.0.1:${hostPorts[0]}`, isSentinel: command.includes('sentinel'), tls });
    }
  return members;
}
