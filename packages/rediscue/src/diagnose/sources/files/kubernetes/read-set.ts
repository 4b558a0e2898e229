import { isServerImage } from '../../../../common/names/image-name.ts';
import type { ObjectOf } from '../../../../facts/index.ts';
import type { Declarations, ServiceLinks } from '../reading.ts';
import { clientsFirst } from './client-service.ts';
import { followCopiedConf } from './copied-conf.ts';
import { danglingOf, makesStores, type ProjectLookup } from './gaps.ts';
import type { Lookup, MissingReference } from './lookup.ts';
import type { Manifest } from './manifest.ts';
import { type ManifestSet, nearest, sameNamespace } from './manifest-set.ts';
import { checkVolumes } from './mounts.ts';
import { filteredClients, isNetworkPolicy } from './policies.ts';
import { probeObject } from './probes.ts';
import { programOf } from './programs.ts';
import {
  attachService,
  candidatesAmong,
  leadsTo,
  mayLeadTo,
  sharesScope,
  traitsOf,
  type WorkloadPrograms,
} from './reach.ts';
import { linkVariables } from './service-links.ts';
import { type Service, serviceObject, serviceOf } from './services.ts';
import { configMapOf, secretObject } from './store-objects.ts';
import { at, scalarAt, textAt } from './tree.ts';
import { type Workload, workloadOf } from './workloads.ts';

type SetReading = Required<Omit<Declarations, 'variables' | 'uses' | 'profiles' | 'files'>>;

interface Context {
  set: ManifestSet;
  inProject: ProjectLookup;
  services: Service[];
  missing: MissingReference[];
  problems: Declarations['problems'];
  isSubstituted(text: string): boolean;
}

/** Reads the manifests of one set together. */
export function readSet(
  set: ManifestSet,
  inProject: ProjectLookup,
  isSubstituted: (text: string) => boolean,
): SetReading {
  const services = set.manifests.flatMap((manifest) => serviceOf(manifest) ?? []);
  const context: Context = { set, inProject, services, missing: [], problems: [], isSubstituted };
  const scaled = new Set(
    set.manifests
      .filter(({ kind }) => kind === 'HorizontalPodAutoscaler')
      .map(
        ({ root }) =>
          `${textAt(root, 'spec', 'scaleTargetRef', 'kind')} ${textAt(root, 'spec', 'scaleTargetRef', 'name')}`,
      ),
  );
  const workloads = set.manifests.flatMap(
    (manifest) => workloadOf(manifest, ({ kind, name }) => scaled.has(`${kind} ${name}`)) ?? [],
  );
  const running = workloads.map((workload) => run(workload, context));
  const leads = candidatesAmong(running);
  // Fixes use a program's first name.
  for (const service of services.toSorted((one, other) => clientsFirst(traitsOf(one), traitsOf(other))))
    for (const each of leads(service)) attachService(service, each);
  checkServices(context, running);
  for (const { workload, containers } of running)
    if (workload.kind === 'Service') for (const { program } of containers) program.reachedAs = [workload.name];
  const stores = [...set.stores.values()].flat();
  const started = running.flatMap(({ containers }) => containers);
  return {
    programs: started.map(({ program }) => program),
    dangling: danglingOf(context.missing, set, inProject, makesStores(running)),
    objects: [
      ...started.flatMap(({ program, probes }) => probes.map((probe) => probeObject(probe, program.name))),
      ...services.map(serviceObject),
      ...serversAlone(context, running),
      ...stores.filter(({ kind }) => kind === 'Secret').map(secretObject),
      ...set.manifests.filter(isNetworkPolicy).map(policyObject),
      ...(set.open || set.live ? [] : filteredClients(set.manifests, running, services)),
    ],
    configMaps: stores.filter(({ kind }) => kind === 'ConfigMap').map(configMapOf),
    serviceLinks: linksOf(services, running, set),
    problems: [...stores.flatMap(({ problems }) => problems), ...context.problems],
  };
}

/** Name of what sees each other: a namespace of one set. */
const groupOf = (namespace: string | null, set: ManifestSet): string =>
  `${namespace ?? set.namespace ?? 'default'}@${set.label}`;

function run(workload: Workload, context: Context): WorkloadPrograms {
  const { set } = context;
  const namespace = workload.manifest.namespace ?? set.namespace;
  const look = lookupFor(workload, namespace, context);
  const group = groupOf(namespace, set);
  const running = {
    workload,
    namespace,
    containers: workload.containers.map((container) => programOf(workload, container, group, look)),
  };
  followCopiedConf(running, look);
  checkVolumes(workload, look, (name) =>
    set.manifests.some(
      (each) => each.kind === 'PersistentVolumeClaim' && each.name === name && sameNamespace(each.namespace, namespace),
    ),
  );
  return running;
}

function lookupFor(workload: Workload, namespace: string | null, context: Context): Lookup {
  const { manifest } = workload;
  const { set } = context;
  const seeker = { namespace, variant: manifest.variant, file: manifest.file };
  const hasLinks = textAt(workload.spec, 'enableServiceLinks') !== 'false';
  let linked: Service[] | null = null;
  const linkedServices = () =>
    (linked ??= hasLinks
      ? context.services.filter((service) => sharesScope(service, { workload, namespace, containers: [] }))
      : []);
  return {
    store: (kind, name) => nearest(set.stores.get(`${kind} ${name}`) ?? [], seeker),
    services: linkedServices,
    field(path) {
      if (path === 'metadata.namespace') return namespace;
      const [, label] = /^metadata\.labels\['([^']+)'\]$/.exec(path) ?? [];
      return label === undefined ? null : (workload.labels.get(label) ?? null);
    },
    missing: (missing) => context.missing.push(missing),
    problem: (place, why) => context.problems.push({ place, why }),
    isSubstituted: context.isSubstituted,
    isKustomized: set.kustomize,
  };
}

/** Namespaces of the cluster itself: Services there select what no project declares. */
const systemNamespace = /^(kube-|openshift-|default-)/;

function checkServices({ set, services, missing, inProject }: Context, running: readonly WorkloadPrograms[]): void {
  if (running.length === 0) return;
  for (const service of services) {
    if (service.selector === null || service.programs.length > 0 || systemNamespace.test(service.namespace ?? ''))
      continue;
    if (
      !running.some((each) => sharesScope(service, each)) ||
      running.some((each) => leadsTo(service, each) || mayLeadTo(service, each)) ||
      inProject.isSelected(service)
    )
      continue;
    const labels = [...service.selector].map(([key, value]) => `${key}=${value}`);
    missing.push({
      kind: 'Service',
      name: labels.join(','),
      by: `Service ${service.name}`,
      place: service.selectorPlace,
      isCertain: !set.open && labels.every((label) => !/[{$<]/.test(label)),
    });
  }
  for (const { workload } of running) {
    const name = workload.kind === 'StatefulSet' ? scalarAt(workload.manifest.root, 'spec', 'serviceName') : undefined;
    if (name && name.text !== '' && !services.some((service) => service.name === name.text))
      missing.push({ kind: 'Service', name: name.text, by: workload.name, place: name.place });
  }
}

/** Servers to which no Service leads, where all of the set is seen. Tools and charts may make one otherwise. */
function serversAlone(
  { set, inProject }: Context,
  running: readonly WorkloadPrograms[],
): ObjectOf<'kubernetes-server-alone'>[] {
  if (set.open || set.live) return [];
  return running.flatMap(({ workload: { kind, name, manifest, labels }, containers }) =>
    /^(Job|CronJob|Service)$/.test(kind) || inProject.isServed(labels)
      ? []
      : containers
          .filter(({ program, isInit }) => !isInit && isServerImage(program.image?.value ?? ''))
          .map(({ program }) => ({
            kind: 'kubernetes-server-alone',
            name,
            place: at(manifest.root, 'metadata', 'name')?.place ?? manifest.place,
            data: {
              program: program.name,
              group: program.group,
              variant: program.variant,
              writtenName: manifest.writtenName,
            },
          })),
  );
}

function linksOf(services: readonly Service[], running: readonly WorkloadPrograms[], set: ManifestSet): ServiceLinks[] {
  const refusing = running.filter(({ workload }) => textAt(workload.spec, 'enableServiceLinks') === 'false');
  return services.flatMap((service) => {
    const variables = linkVariables(service);
    const without = refusing
      .filter((each) => sharesScope(service, each))
      .flatMap(({ containers }) => containers.map(({ program }) => program.name));
    const group = groupOf(service.namespace, set);
    return variables.length > 0 ? { service: service.name, group, without, variables } : [];
  });
}

const policyObject = ({ name, place }: Manifest): ObjectOf<'kubernetes-network-policy'> => ({
  kind: 'kubernetes-network-policy',
  name,
  place,
  data: {},
});

/** Labels of pods, to compare with the selectors of Services. */
export const podLabelsOf = (manifest: Manifest): ReadonlyMap<string, string> | null =>
  workloadOf(manifest, () => false)?.labels ?? null;
