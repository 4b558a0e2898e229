import type { ObjectOf } from '../../../../facts/index.ts';
import { partsOfName } from '../settings/name-parts.ts';
import type { Manifest } from './manifest.ts';
import { leadsTo, type WorkloadPrograms } from './reach.ts';
import { dnsNamesOf, hasLabels, type Service } from './services.ts';
import { at, entriesAt, itemsAt, labelsAt, type Node, textAt, textsAt } from './tree.ts';

export const isNetworkPolicy = ({ kind, apiVersion }: Manifest): boolean =>
  kind === 'NetworkPolicy' && /^(networking\.k8s\.io|extensions)\//.test(apiVersion);

/** Redis addresses that pods are given, while network policies don't let those pods in. */
export function filteredClients(
  manifests: readonly Manifest[],
  running: readonly WorkloadPrograms[],
  services: readonly Service[],
): ObjectOf<'kubernetes-filtered'>[] {
  const policies = manifests.filter(isNetworkPolicy);
  if (policies.length === 0) return [];
  return running.flatMap((client) =>
    client.containers.flatMap(({ program }) =>
      hostsOf(program.layers.flatMap(({ variables }) => variables)).flatMap((host) => {
        const service = services.find(({ name, namespace }) =>
          dnsNamesOf(name, namespace ?? client.namespace).includes(host),
        );
        const server = service && running.find((each) => leadsTo(service, each));
        const around = server ? policies.filter((policy) => isolates(policy, server)) : [];
        const [first] = around;
        if (!service || !first || around.some((policy) => mayLetIn(policy, client, service))) return [];
        const place = at(first.root, 'spec', 'podSelector')?.place ?? first.place;
        return [
          {
            kind: 'kubernetes-filtered' as const,
            name: first.name,
            place,
            data: { client: program.name, service: service.name, port: service.ports[0]?.port ?? 6379 },
          },
        ];
      }),
    ),
  );
}

/** Hosts in variables that mention Redis. */
const hostsOf = (variables: readonly { name: string; value?: string | null }[]): string[] => [
  ...new Set(
    variables.flatMap(({ name, value }) => {
      const [, scheme, host] =
        /^((?:redis|valkey)s?:\/\/(?:[^@/]*@)?)?([\w.-]+)(?::\d+)?(?:[/?].*)?$/.exec(value ?? '') ?? [];
      return host && (scheme || /^(?:URL|HOST)$/.test(partsOfName(name)?.setting ?? '')) ? [host.toLowerCase()] : [];
    }),
  ),
];

/** Null: more than labels decides. */
function selects(selector: Node | undefined, labels: ReadonlyMap<string, string>): boolean | null {
  if (itemsAt(selector, 'matchExpressions').length > 0) return null;
  return hasLabels(labels, labelsAt(selector, 'matchLabels'));
}

/** Only what policies allow reaches these pods. If just one names its namespace, it may be another. */
function isolates({ root, namespace }: Manifest, { workload }: WorkloadPrograms): boolean {
  const types = textsAt(root, 'spec', 'policyTypes');
  return (
    (types.length === 0 || types.includes('Ingress')) &&
    namespace === workload.manifest.namespace &&
    selects(at(root, 'spec', 'podSelector'), workload.labels) === true
  );
}

/** A rule that can't be evaluated here may let the client in. */
const mayLetIn = ({ root }: Manifest, client: WorkloadPrograms, service: Service): boolean =>
  itemsAt(root, 'spec', 'ingress').some((rule) => {
    const [from, ports] = [itemsAt(rule, 'from'), itemsAt(rule, 'ports')];
    const isFrom = from.some(
      (peer) =>
        entriesAt(peer).some(([key]) => key !== 'podSelector') ||
        selects(at(peer, 'podSelector'), client.workload.labels) !== false,
    );
    const targets = service.ports.map(({ targetPort }) => String(targetPort));
    const isPort = ports.some((each) => {
      const port = textAt(each, 'port');
      // One may be a name, and the other its number.
      return port === null || targets.some((target) => target === port || /^\d+$/.test(target) !== /^\d+$/.test(port));
    });
    return (from.length === 0 || isFrom) && (ports.length === 0 || isPort);
  });
