import { isAbsolute } from 'node:path';
import type { Files } from '../../reading.ts';
import { at, type Node } from '../tree.ts';
import { isRemote, type Kustomization, kustomizationIn, pathFrom } from './kustomization.ts';

/** All that kustomize reads for one kustomization. */
export interface KustomizeInputs {
  /** Itself first, then its bases and components. */
  kustomizations: Kustomization[];
  /** The other files: resources, patches and sources of generators. */
  paths: Set<string>;
  /** Why kustomize must not run: it would fetch something, run a plugin, or leave the project. */
  obstacle: string | null;
}

// kustomize takes the names of its fields in any case.
const baseField = /^(resources|bases|components)$/i;
const fileField = /^(crds|configurations|patchesStrategicMerge|path|files|envs?)$/i;
const pluginField = /^(helmCharts|helmChartInflationGenerator|generators|transformers|validators)$/i;

export function collectInputs(
  top: Kustomization,
  all: ReadonlyMap<string, Kustomization>,
  files: Files,
): KustomizeInputs {
  const kustomizations = new Set([top]);
  const paths = new Set<string>();
  const obstacles: string[] = [];
  for (const { file, folder, root } of kustomizations) {
    const name = file === top.file ? 'it' : file;
    const fields = root.is === 'map' ? [...root.entries.keys()] : [];
    const plugin = fields.find((field) => pluginField.test(field) && listTexts(at(root, field), field).length > 0);
    if (plugin) obstacles.push(`${name} has \`${plugin}\`, which may download or run programs`);
    for (const { field, text } of listTexts(root, '')) {
      const isBase = baseField.test(field);
      if (!isBase && (!fileField.test(field) || text.includes('\n'))) continue;
      const written = /^files$/i.test(field) ? text.replace(/^[^=]*=/, '') : text;
      const path = pathFrom(folder, written);
      const isInside = !isAbsolute(written) && !/^\.\.(\/|$)/.test(path);
      const base = isBase && isInside ? all.get(kustomizationIn(path, files) ?? '') : undefined;
      if (isRemote(written)) obstacles.push(`${name} has a remote ${isBase ? 'base' : 'file'}, which isn't fetched`);
      else if (isInside && files.kind(path) === 'file') paths.add(path);
      else if (base) kustomizations.add(base);
      else if (isBase) obstacles.push(`${name} names \`${written}\`, which is no file or kustomization of the project`);
    }
  }
  return { kustomizations: [...kustomizations], paths, obstacle: obstacles[0] ?? null };
}

/** All texts of a tree, each with the nearest key above it. */
function listTexts(node: Node | undefined, field: string): { field: string; text: string }[] {
  if (node?.is === 'list') return node.items.flatMap((item) => listTexts(item, field));
  if (node?.is === 'map') return [...node.entries].flatMap(([key, value]) => listTexts(value, key));
  return node?.text ? [{ field, text: node.text }] : [];
}
