// A Service sends each connection to any of its pods, so all of them have to be the same to a client.

import { sourceOfPart, sourceText } from '../declared/places.ts';
import type { CauseFinding, EndpointView } from '../define.ts';
import { type Action, correct, edit, fix, kubectlStep, losingData, setInPods } from '../fixes/index.ts';
import { hostOf, podAppsOf, workloadText } from '../live/index.ts';
import { useProxy } from './follow-failovers.ts';

const withRole = (at: EndpointView, wanted: 'primary' | 'replica'): string[] =>
  (at.isEntry ? (at.get('kubernetes')?.pods ?? []) : []).filter(({ role }) => role === wanted).map(({ name }) => name);

export function primariesBehindService(at: EndpointView): CauseFinding | null {
  const cluster = at.get('kubernetes');
  const primaries = withRole(at, 'primary');
  // Without an app, nothing says that the Service is used for all of them.
  if (!cluster?.service || primaries.length < 2 || (cluster.service.headless && cluster.from.length === 0)) return null;
  const [workload, ...more] = cluster.workloads ?? [];
  const isScaled =
    workload && more.length === 0 && (workload.replicas ?? 0) > 1 && withRole(at, 'replica').length === 0;
  return {
    severity: 'error',
    summary:
      `The Service ${cluster.service.name} leads to ${primaries.length} independent servers ` +
      `(${primaries.join(', ')}). Each connection reaches one of them, and doesn't see what was written to the others.`,
    why: `${primaries.length} primaries are behind the Service ${cluster.service.name}`,
    evidence: 'kubernetes',
    where: cluster.service.place,
    remedies: isScaled
      ? losingData(
          fix('Run one server', kubectlStep(cluster, 'scale', workloadText(workload), '--replicas=1')),
          'The data of the others is lost',
        )
      : fix('Let the Service select only one primary', edit(cluster.service.place)),
  };
}

function useSentinels(at: EndpointView): Action | null {
  const { address, primaryName } = at.get('kubernetes')?.sentinels ?? {};
  if (address === undefined) return null;
  const title = `Give your client the Sentinels at ${address}, which always know the primary`;
  const host = sourceOfPart(at.target, 'host')?.name ?? '';
  const prefix = /^(\w+)_HOST$/.exec(host)?.[1];
  if (!primaryName || prefix === undefined) return fix(title);
  const changes = [`${prefix}_SENTINELS=${address}`, `${prefix}_SENTINEL_NAME=${primaryName}`, `${host}-`];
  return fix(
    `${title}. If your app reads these variables`,
    podAppsOf(at.target).map((app) => setInPods(app, ...changes)),
  );
}

export function usePrimaryService(at: EndpointView): Action | null {
  const { leads, service, nearest } = (at.isEntry && at.get('kubernetes')) || {};
  if (leads !== 'pods' || !nearest || !service || hostOf(at).split('.')[0] !== service.name) return null;
  const title = `Use the Service ${nearest}, which leads only to the primary`;
  return correct(at.target, title, { part: 'host', from: service.name, to: nearest });
}

export function replicasBehindService(at: EndpointView): CauseFinding | null {
  const service = at.get('kubernetes')?.service;
  const [primaries, replicas] = [withRole(at, 'primary'), withRole(at, 'replica')];
  if (!service || at.target.declared?.readOnly || primaries.length === 0 || replicas.length === 0) return null;
  return {
    summary:
      `${sourceText(at.target, 'host')} names the Service ${service.name}, which leads to the primary and to its ` +
      `replicas (${replicas.join(', ')}). A connection that reaches a replica can't write (READONLY).`,
    why: `the Service ${service.name} also selects replicas`,
    evidence: ['kubernetes', 'target'],
    remedies:
      useProxy(at, undefined) ??
      useSentinels(at) ??
      usePrimaryService(at) ??
      fix('Use a Service that selects only the primary', edit(service.place)),
  };
}
