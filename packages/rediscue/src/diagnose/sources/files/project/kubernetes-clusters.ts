import type { FilePlace, ObjectOf } from '../../../../facts/index.ts';
import { isForeign } from '../path-kinds.ts';
import type { Files } from '../reading.ts';

/** Tools that create clusters, and their options for network policies. */
const makers: readonly { file: RegExp; made: RegExp; name: string; policyOption: RegExp }[] = [
  {
    file: /(?:^|\/)(?:Makefile|[Jj]ustfile|Taskfile\.ya?ml)$|\.(?:sh|bash|mk)$|^\.github\/workflows\//,
    made: /\bminikube\s+start\b[^\n]*/g,
    name: 'minikube',
    policyOption: /--cni[= ]/,
  },
  {
    file: /\.tf$/,
    made: /^resource\s+"google_container_cluster"[^{]*\{(?:\n(?!\})[^\n]*)*/gm,
    name: 'GKE',
    policyOption: /\bnetwork_policy\b|\bADVANCED_DATAPATH\b|\benable_autopilot\b/,
  },
  {
    file: /\.tf$/,
    made: /^resource\s+"azurerm_kubernetes_cluster"[^{]*\{(?:\n(?!\})[^\n]*)*/gm,
    name: 'AKS',
    policyOption: /\bnetwork_policy\b/,
  },
];

const policyPlugin = /\b(?:calico|cilium|antrea|kube-router|weave-net)\b/i;

/** The clusters that the project creates. Sources: the manuals of minikube, GKE and AKS. */
export function kubernetesClusters(files: Files): ObjectOf<'kubernetes-cluster'>[] {
  const texts = files.paths
    .filter((file) => !isForeign(file) && makers.some((maker) => maker.file.test(file)))
    .map((file) => ({ file, text: files.text(file) ?? '' }));
  const hasPolicyPlugin = texts.some(({ text }) => policyPlugin.test(text));
  return texts.flatMap(({ file, text }) =>
    makers.flatMap(({ file: own, made, name, policyOption }) =>
      (own.test(file) ? [...text.matchAll(made)] : []).map(({ 0: written, index }) => {
        const place: FilePlace = { file, line: text.slice(0, index).split('\n').length };
        const data = { hasPolicyOption: policyOption.test(written), hasPolicyPlugin };
        return { kind: 'kubernetes-cluster' as const, name, place, data };
      }),
    ),
  );
}
