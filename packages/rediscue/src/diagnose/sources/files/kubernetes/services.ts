import type { FilePlace, ObjectOf } from '../../../../facts/index.ts';
import type { Manifest } from './manifest.ts';
import { at, entriesAt, itemsAt, labelsAt, numberAt, scalarAt, textAt } from './tree.ts';

export interface Service {
  name: string;
  namespace: string | null;
  variant: string | null;
  place: FilePlace;
  type: string;
  headless: boolean;
  /** Null where the cluster chooses it. */
  clusterIP: string | null;
  /** Labels of its pods. Null: it selects nothing, and its addresses are set by hand. */
  selector: ReadonlyMap<string, string> | null;
  selectorPlace: FilePlace;
  ports: ServicePort[];
  /** The programs behind it, by their names in their group. */
  programs: string[];
  /** Its ports whose target the only container of a selected pod doesn't declare. */
  strayPorts: { port: ServicePort; program: string }[];
}

interface ServicePort {
  name: string | null;
  port: number;
  /** Number or name of the container's port. */
  targetPort: number | string;
  nodePort: number | null;
  protocol: string;
  place: FilePlace;
  targetPlace: FilePlace;
}

export function serviceOf(manifest: Manifest): Service | null {
  const { root, kind, apiVersion, name, namespace, variant, place } = manifest;
  if (kind !== 'Service' || apiVersion !== 'v1') return null;
  const spec = at(root, 'spec');
  const clusterIP = textAt(spec, 'clusterIP');
  return {
    name,
    namespace,
    variant,
    place,
    type: textAt(spec, 'type') ?? 'ClusterIP',
    headless: clusterIP === 'None',
    clusterIP: clusterIP === null || !/^[\d.]+$|:/.test(clusterIP) ? null : clusterIP,
    selector: entriesAt(spec, 'selector').length === 0 ? null : labelsAt(spec, 'selector'),
    selectorPlace: at(spec, 'selector')?.place ?? place,
    ports: itemsAt(spec, 'ports').flatMap((item): ServicePort | [] => {
      const port = numberAt(item, 'port');
      if (port === null) return [];
      const target = scalarAt(item, 'targetPort');
      // `targetPort: "6379"` in quotes is a name that no port has.
      const named = typeof target?.value === 'number' ? target.value : target?.text;
      const targetPort = named ?? port;
      return {
        name: textAt(item, 'name'),
        port,
        targetPort,
        nodePort: numberAt(item, 'nodePort'),
        protocol: textAt(item, 'protocol') ?? 'TCP',
        place: scalarAt(item, 'port')?.place ?? item.place,
        targetPlace: target?.place ?? item.place,
      };
    }),
    programs: [],
    strayPorts: [],
  };
}

/** Whether a pod has all these labels. Without any it means every pod. */
export const hasLabels = (pod: ReadonlyMap<string, string>, wanted: Iterable<readonly [string, string]>): boolean =>
  [...wanted].every(([key, value]) => pod.get(key) === value);

export const serviceObject = ({ name, place, ports, ...service }: Service): ObjectOf<'kubernetes-service'> => {
  const { type, namespace, variant, programs } = service;
  const data = { type, namespace, variant, programs, ports: ports.map((port) => ({ place: port.place })) };
  // A headless Service maps no ports.
  const strayPorts = (service.headless ? [] : service.strayPorts).map(({ port, program }) => ({
    port: port.port,
    targetPort: port.targetPort,
    place: port.targetPlace,
    program,
  }));
  return { kind: 'kubernetes-service', name, place, data: { ...data, ...(strayPorts.length > 0 && { strayPorts }) } };
};

const domain = 'cluster.local';

/**
 * Every name under which pods find a Service: the namespace's own first. `default` is the namespace of what names none.
 */
export function dnsNamesOf(name: string, namespace: string | null): string[] {
  const qualified = `${name}.${namespace ?? 'default'}`;
  return [name, qualified, `${qualified}.svc`, `${qualified}.svc.${domain}`];
}
