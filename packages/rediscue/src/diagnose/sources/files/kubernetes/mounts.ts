import { relative } from 'node:path/posix';
import type { Mount } from '../reading.ts';
import type { Lookup } from './lookup.ts';
import { at, isTrueAt, itemsAt, type Node, scalarAt, textAt } from './tree.ts';
import type { Workload } from './workloads.ts';

type Volume = Pick<Mount, 'kind' | 'source'>;

/**
 * Where a container's volumes are mounted. An `emptyDir` becomes `tmpfs` whatever its medium: it is deleted with the
 * pod, unlike a volume of a container engine.
 */
export function mountsOf(container: Node, workload: Workload, by: string, look: Lookup): Mount[] {
  const volumes = volumesOf(workload);
  return itemsAt(container, 'volumeMounts').flatMap((item): Mount[] => {
    const [name, target] = [scalarAt(item, 'name'), textAt(item, 'mountPath')];
    if (!name || target === null) return [];
    const { text, place } = name;
    const found = volumes.get(text);
    if (!found && !text.includes('{{')) look.missing({ kind: 'volume', name: text, by, place, isCertain: true });
    return (found ?? []).map(({ kind, source }) => {
      const readOnly = isTrueAt(item, 'readOnly') || kind === 'config' || kind === 'secret';
      const hasNoOwner = kind === 'volume' && source !== null && !isOwnerSet(text, container, workload);
      return { kind, source, target, readOnly, ...(hasNoOwner && { hasNoOwner }), place };
    });
  });
}

/** Kubernetes gives a volume to the pod's `fsGroup`. An init container that mounts it may change its owner, too. */
const isOwnerSet = (volume: string, container: Node, { spec }: Workload): boolean =>
  at(spec, 'securityContext', 'fsGroup') !== undefined ||
  itemsAt(spec, 'initContainers').some(
    (each) => each !== container && itemsAt(each, 'volumeMounts').some((item) => textAt(item, 'name') === volume),
  );

function volumesOf(workload: Workload): Map<string, Volume[]> {
  const volumes = new Map<string, Volume[]>();
  for (const item of itemsAt(workload.spec, 'volumes')) {
    const name = textAt(item, 'name');
    if (name !== null) volumes.set(name, volumeOf(item));
  }
  if (workload.kind !== 'StatefulSet') return volumes;
  for (const item of itemsAt(workload.manifest.root, 'spec', 'volumeClaimTemplates')) {
    const name = textAt(item, 'metadata', 'name');
    if (name !== null) volumes.set(name, [{ kind: 'volume', source: name }]);
  }
  return volumes;
}

function volumeOf(item: Node): Volume[] {
  if (at(item, 'emptyDir')) return [{ kind: 'tmpfs', source: null }];
  const path = textAt(item, 'hostPath', 'path');
  if (path !== null) return [{ kind: 'bind', source: path.startsWith('/') ? path : relative('.', path) }];
  if (at(item, 'persistentVolumeClaim'))
    return [{ kind: 'volume', source: textAt(item, 'persistentVolumeClaim', 'claimName') }];
  const own = [
    ...fileVolume(item, 'configMap'),
    ...fileVolume(item, 'secret'),
    ...itemsAt(item, 'projected', 'sources').flatMap((each) => [
      ...fileVolume(each, 'configMap'),
      ...fileVolume(each, 'secret'),
    ]),
  ];
  if (own.length > 0) return own;
  const type = item.is === 'map' ? item.entries.keys().find((key) => key !== 'name') : undefined;
  // A volume without a source is an emptyDir. Volumes with the pod's own metadata hold no user data.
  const isOwn = type === undefined || type === 'downwardAPI' || type === 'projected';
  return [{ kind: isOwn ? 'tmpfs' : 'volume', source: null }];
}

function fileVolume(item: Node, type: 'configMap' | 'secret'): Volume[] {
  const source = at(item, type);
  if (!source) return [];
  return [
    {
      kind: type === 'configMap' ? 'config' : 'secret',
      source: textAt(source, 'name') ?? textAt(source, 'secretName'),
    },
  ];
}

/** Tells the ConfigMaps, Secrets and claims of a pod's volumes that are declared nowhere. */
export function checkVolumes(workload: Workload, look: Lookup, hasClaim: (name: string) => boolean): void {
  for (const item of itemsAt(workload.spec, 'volumes')) {
    const claim = scalarAt(item, 'persistentVolumeClaim', 'claimName');
    if (claim && !hasClaim(claim.text))
      look.missing({ kind: 'PersistentVolumeClaim', name: claim.text, by: workload.name, place: claim.place });
    for (const holder of [item, ...itemsAt(item, 'projected', 'sources')]) {
      for (const [field, kind] of [
        ['configMap', 'ConfigMap'],
        ['secret', 'Secret'],
      ] as const) {
        const source = at(holder, field);
        const name = scalarAt(source, 'name') ?? scalarAt(source, 'secretName');
        if (name && !isTrueAt(source, 'optional') && look.store(kind, name.text) === null)
          look.missing({ kind, name: name.text, by: workload.name, place: name.place });
      }
    }
  }
}
