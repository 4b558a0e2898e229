import { distinctProblems } from '../distinct-problems.ts';
import type { Declarations, Files, Reader, ReadingProblem } from '../reading.ts';
import type { ProjectLookup } from './gaps.ts';
import { HandMade } from './hand-made.ts';
import { type Kustomization, readKustomization } from './kustomize/kustomization.ts';
import { renderKustomizations } from './kustomize/render.ts';
import { type Manifest, type ManifestFile, readManifests } from './manifest.ts';
import { type ManifestSet, manifestSet } from './manifest-set.ts';
import { folderOf, isDetectable, isExample, isKustomization, rootFolderOf } from './paths.ts';
import { plainSets } from './plain-sets.ts';
import { mayHaveLabels } from './reach.ts';
import { podLabelsOf, readSet } from './read-set.ts';
import { hasLabels, type Service, serviceOf } from './services.ts';

/** Manifests of Kubernetes, what kustomize makes of them, and what Helm has rendered. */
export const kubernetesReader: Reader = { id: 'kubernetes', detect: isDetectable, read };

function read(paths: readonly string[], files: Files): Declarations {
  const problems: ReadingProblem[] = [];
  const parsed = new Map<string, ManifestFile>();
  const examples = paths.filter(isExample);
  const manifestsIn = (path: string): ManifestFile => {
    return parsed.getOrInsertComputed(path, () => readManifests(path, files, problems));
  };
  const real = paths.filter((path) => !isExample(path));
  const kustomizations = new Map<string, Kustomization>(
    real.filter(isKustomization).flatMap((file) => {
      const found = readKustomization(file, files, problems);
      return found ? [[file, found]] : [];
    }),
  );
  const { sets, used } = renderKustomizations(kustomizations, manifestsIn, files, problems);
  const kustomized = new Set([...kustomizations.values()].map(({ folder }) => folder));
  // Beside a kustomization, a manifest that it does not name is a patch out of use or a leftover.
  const isApplied = (path: string) => !used.has(path) && !kustomized.has(folderOf(path));
  const plain = real.filter((path) => !isKustomization(path)).map((path) => ({ path, file: manifestsIn(path) }));
  const all = new Set<Manifest>(plain.flatMap(({ file }) => file.manifests));
  // A template of a manifest shows that the real one is made from it.
  const hasTemplates = new Set(
    examples
      .filter((path) =>
        /\bkind:\s*(Deployment|StatefulSet|DaemonSet|Pod|ReplicationController)\b/.test(files.text(path) ?? ''),
      )
      .map(rootFolderOf),
  );
  sets.push(
    ...plainSets(
      plain.filter(({ path }) => isApplied(path)),
      hasTemplates,
    ),
  );
  const handMade = new HandMade(files);
  const inProject = projectLookup(
    sets,
    [...all],
    () => examples.flatMap((path) => readManifests(path, files, []).manifests),
    handMade,
  );
  const isFluxed =
    plain.some(({ file }) => file.foreign.some(({ group }) => group === 'kustomize.toolkit.fluxcd.io')) ||
    [...all].some(({ apiVersion }) => apiVersion.startsWith('kustomize.toolkit.fluxcd.io/'));
  const isSubstituted = (text: string) =>
    /\$\{\w+[^}]*\}|\$[A-Z][A-Z0-9_]+/.test(text) && (isFluxed || handMade.fillsIn);
  const readings = sets.map((set) => readSet(set, inProject, isSubstituted));
  return {
    programs: readings.flatMap(({ programs }) => programs),
    dangling: readings.flatMap(({ dangling }) => dangling),
    objects: readings.flatMap(({ objects }) => objects),
    configMaps: readings.flatMap(({ configMaps }) => configMaps),
    serviceLinks: readings.flatMap(({ serviceLinks }) => serviceLinks),
    problems: distinctProblems([...problems, ...readings.flatMap((reading) => reading.problems)]),
  };
}

function projectLookup(
  sets: readonly ManifestSet[],
  all: readonly Manifest[],
  examples: () => Manifest[],
  handMade: HandMade,
): ProjectLookup {
  let declared: ReadonlySet<string> | null = null;
  let pods: Map<string, ReadonlyMap<string, string>[]> | null = null;
  let services: Service[] | null = null;
  return {
    isDeclared(kind, name) {
      if (declared === null) {
        const manifests = [...all, ...examples()];
        const { stores } = manifestSet({ label: '', kustomize: false, open: false, manifests });
        declared = new Set([...stores.keys(), ...manifests.map((each) => `${each.kind} ${each.name}`)]);
      }
      return declared.has(`${kind} ${name}`);
    },
    isSelected({ selector }) {
      pods ??= podsByLabel([...all, ...sets.flatMap(({ manifests }) => manifests)]);
      const [first] = selector ?? [];
      return (
        selector !== null &&
        first !== undefined &&
        (pods.get(first.join('=')) ?? []).some((each) => hasLabels(each, selector))
      );
    },
    isServed(labels) {
      services ??= [...all, ...sets.flatMap(({ manifests }) => manifests)].flatMap((each) => serviceOf(each) ?? []);
      return handMade.exposes || services.some((service) => mayHaveLabels(service, labels));
    },
    handMade,
  };
}

function podsByLabel(manifests: readonly Manifest[]): Map<string, ReadonlyMap<string, string>[]> {
  const found = new Map<string, ReadonlyMap<string, string>[]>();
  for (const manifest of manifests) {
    const labels = podLabelsOf(manifest);
    for (const label of labels ?? []) {
      const key = label.join('=');
      const known = found.get(key);
      if (known && labels) known.push(labels);
      else if (labels) found.set(key, [labels]);
    }
  }
  return found;
}
