import type { RenderResult, SecretReader } from '../format.ts';
import type { ClusterDeployment } from './names.ts';

/**
 * Deleting a Namespace deletes its volumes, so the manifests have none. But a folder that has this file keeps it until
 * the user deletes it: `kubectl apply --prune`, Argo CD and Flux delete what they applied before and now miss.
 */
export const namespaceFile = 'base/namespace.yaml';

export const namespaceOf = ({ namespace }: ClusterDeployment): object => ({
  apiVersion: 'v1',
  kind: 'Namespace',
  metadata: {
    name: namespace,
    annotations: {
      'argocd.argoproj.io/sync-options': 'Prune=false,Delete=false',
      'kustomize.toolkit.fluxcd.io/prune': 'disabled',
    },
  },
});

/** `--prune` only deletes objects with this annotation, and `--applyset` only those with this label. */
const release = (namespace: string): string[] => [
  `kubectl annotate namespace ${namespace} kubectl.kubernetes.io/last-applied-configuration-`,
  `kubectl label namespace ${namespace} applyset.kubernetes.io/part-of-`,
];

/** Instructions about the namespace. They depend on the files in the output folder before rendering. */
export function namespaceSteps({ namespace }: ClusterDeployment, existing: SecretReader): Omit<RenderResult, 'files'> {
  if (existing(namespaceFile) !== null)
    return {
      byHand: [
        `These manifests contain the namespace ${namespace}, so \`kubectl delete -k\` would delete all data. ` +
          `To take it out, apply them once more, delete ${namespaceFile}, and render again.`,
      ],
      next: [],
    };
  const kustomization = existing('base/kustomization.yaml');
  if (kustomization?.includes('namespace.yaml'))
    return {
      byHand: [`If you apply with --prune, use the selector app.kubernetes.io/instance=${namespace} from now on.`],
      next: release(namespace),
    };
  if (kustomization !== null) return { byHand: [], next: [] };
  return {
    byHand: [
      `If other manifests created the namespace ${namespace}, keep it in them. \`--prune --all\`, Argo CD and Flux ` +
        'would delete it, with all volumes.',
    ],
    next: [`kubectl create namespace ${namespace}`],
  };
}
