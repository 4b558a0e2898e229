import { parsePlainYaml } from '../../plain-yaml.ts';
import type { Files, ReadingProblem } from '../../reading.ts';
import type { Rendering } from '../../renderer.ts';
import { type ManifestFile, readManifests } from '../manifest.ts';
import { type ManifestSet, makesObjects, manifestSet } from '../manifest-set.ts';
import { variantOfOverlay } from '../paths.ts';
import { openAnnotation } from '../stores.ts';
import { collectInputs, type KustomizeInputs } from './inputs.ts';
import { type Kustomization, pathFrom, readKustomization } from './kustomization.ts';
import { traceOrigins } from './origins.ts';

interface Kustomized {
  /** One for each kustomization that is deployed and could be rendered. */
  sets: ManifestSet[];
  /** Files that are parts of kustomizations. */
  used: Set<string>;
}

/** Renders the kustomizations that no other one is made of: these are deployed. */
export function renderKustomizations(
  all: ReadonlyMap<string, Kustomization>,
  manifestsIn: (path: string) => ManifestFile,
  files: Files,
  problems: ReadingProblem[],
): Kustomized {
  // A base may lie in a folder that isn't searched, such as vendor.
  const known = new Map<string, Kustomization | null>(all);
  const readBase = (file: string) => known.getOrInsertComputed(file, () => readKustomization(file, files, []));
  const trees = [...all.values()].map((top) => ({ top, inputs: collectInputs(top, readBase, files) }));
  const bases = new Set(trees.flatMap(({ inputs }) => inputs.kustomizations.slice(1)));
  const deployed = trees.filter(({ top }) => !top.isComponent && !bases.has(top));
  // The time for rendering may not be enough for all of a large project.
  const ofRedis = deployed.filter(({ inputs }) => mentionsRedis(inputs, files));
  const early = new Map(ofRedis.map(({ top, inputs }) => [top, runKustomize(top, inputs, files)]));
  const sets = deployed.flatMap(({ top, inputs }) => {
    const result = early.get(top) ?? runKustomize(top, inputs, files);
    if ('why' in result) {
      problems.push({ place: { file: top.file }, why: result.why });
      return [];
    }
    const printed = readManifests(`${top.file}.rendered`, { ...files, text: () => result.output }, []);
    const variant = variantOfOverlay(top.folder);
    const manifests = traceOrigins(printed.manifests, top, inputs, manifestsIn, files).map((each) => ({
      ...each,
      variant,
    }));
    return [manifestSet({ label: top.folder, kustomize: true, open: printed.foreign.some(makesObjects), manifests })];
  });
  return { sets, used: new Set(trees.flatMap(({ inputs }) => [...inputs.paths])) };
}

const mentionsRedis = ({ kustomizations, paths }: KustomizeInputs, files: Files): boolean =>
  [...kustomizations.map(({ file }) => file), ...paths].some((path) => /redis|valkey/i.test(files.text(path) ?? ''));

function runKustomize(top: Kustomization, inputs: KustomizeInputs, files: Files): Rendering {
  if (inputs.obstacle !== null) return { why: inputs.obstacle };
  const copies = new Map<string, string | Buffer>();
  for (const path of inputs.paths) {
    const content = files.text(path) ?? files.bytes(path);
    if (content === null) return { why: `${path} can't be read` };
    copies.set(path, content);
  }
  for (const { file, folder } of inputs.kustomizations) {
    const fields = parsePlainYaml(files.text(file));
    if (fields === null) return { why: `${file} is not one valid YAML document` };
    // A hash in a name would make a finding new whenever a value changes.
    fields.generatorOptions = { ...(fields.generatorOptions as object), disableNameSuffixHash: true };
    if (Array.isArray(fields.secretGenerator))
      for (const generator of fields.secretGenerator) dropAbsentSecrets(generator ?? {}, folder, files);
    if (file === top.file) fields.buildMetadata = ['originAnnotations'];
    copies.set(file, JSON.stringify(fields));
  }
  // Flux allows files outside a kustomization's folder. `collectInputs` has refused those outside the project.
  const words = [`./${top.folder}`, '--load-restrictor=LoadRestrictionsNone'];
  return files.renderer.render(
    [
      ['kubectl', 'kustomize', ...words],
      ['kustomize', 'build', ...words],
    ],
    copies,
  );
}

/** A Secret's files are often not committed. It is rendered without them, and then may have any key. */
function dropAbsentSecrets(generator: Record<string, unknown>, folder: string, files: Files): void {
  for (const field of ['envs', 'files']) {
    const written = generator[field];
    if (!Array.isArray(written)) continue;
    const present = written.filter((text) => files.kind(pathFrom(folder, `${text}`.replace(/^[^=]*=/, ''))) === 'file');
    if (present.length < written.length)
      Object.assign(generator, { [field]: present, options: { annotations: { [openAnnotation]: 'true' } } });
  }
}
