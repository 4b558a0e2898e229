import { type Document, isMap, parseDocument } from 'yaml';
import type { Files, ReadingProblem } from '../../reading.ts';
import type { Rendering } from '../../renderer.ts';
import { type ManifestFile, readManifests } from '../manifest.ts';
import { type ManifestSet, makesObjects, manifestSet } from '../manifest-set.ts';
import { variantOfOverlay } from '../paths.ts';
import { openAnnotation } from '../stores.ts';
import { itemsAt, textAt } from '../tree.ts';
import { collectInputs, type KustomizeInputs } from './inputs.ts';
import { type Kustomization, pathFrom } from './kustomization.ts';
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
  const trees = [...all.values()].map((top) => ({ top, inputs: collectInputs(top, all, files) }));
  const bases = new Set(trees.flatMap(({ inputs }) => inputs.kustomizations.slice(1)));
  const sets = trees.flatMap(({ top, inputs }) => {
    if (top.isComponent || bases.has(top)) return [];
    const result = runKustomize(top, inputs, files);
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

function runKustomize(top: Kustomization, inputs: KustomizeInputs, files: Files): Rendering {
  if (inputs.obstacle !== null) return { why: inputs.obstacle };
  const copies = new Map<string, string | Buffer>();
  for (const path of inputs.paths) {
    const content = files.text(path) ?? files.bytes(path);
    if (content === null) return { why: `${path} can't be read` };
    copies.set(path, content);
  }
  for (const kustomization of inputs.kustomizations) {
    const { file } = kustomization;
    const document = parseDocument(files.text(file) ?? '');
    if (document.errors.length > 0) return { why: `${file} is not one valid YAML document` };
    // A hash in a name would make a finding new whenever a value changes.
    if (!isMap(document.get('generatorOptions'))) document.delete('generatorOptions');
    document.setIn(['generatorOptions', 'disableNameSuffixHash'], true);
    dropAbsentSecrets(document, kustomization, files);
    if (file === top.file) document.set('buildMetadata', ['originAnnotations']);
    copies.set(file, document.toString({ lineWidth: 0 }));
  }
  const folder = `./${top.folder}`;
  return files.renderer.render(
    [
      ['kubectl', 'kustomize', folder],
      ['kustomize', 'build', folder],
    ],
    copies,
  );
}

/** A Secret's files are often not committed. It is rendered without them, and then may have any key. */
function dropAbsentSecrets(document: Document, { root, folder }: Kustomization, files: Files): void {
  for (const [index, generator] of itemsAt(root, 'secretGenerator').entries())
    for (const field of ['envs', 'files']) {
      const written = itemsAt(generator, field).map((item) => textAt(item) ?? '');
      const present = written.filter((text) => files.kind(pathFrom(folder, text.replace(/^[^=]*=/, ''))) === 'file');
      if (present.length === written.length || !isMap(document.getIn(['secretGenerator', index]))) continue;
      document.setIn(['secretGenerator', index, field], present);
      document.setIn(['secretGenerator', index, 'options'], { annotations: { [openAnnotation]: 'true' } });
    }
}
