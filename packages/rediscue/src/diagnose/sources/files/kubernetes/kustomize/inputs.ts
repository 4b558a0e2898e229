import { isAbsolute } from 'node:path';
import { withSlashes } from '../../../../../common/os/windows.ts';
import { parsePlainYaml } from '../../plain-yaml.ts';
import type { Files } from '../../reading.ts';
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

// kustomize takes the names of its fields in any case, by the rules of Unicode.
const baseField = /^(resources|bases|components)$/iu;
const fileField = /^(crds|configurations|patchesStrategicMerge|path|files|envs?)$/iu;
const pluginField = /^(helmCharts|helmChartInflationGenerator|generators|transformers|validators)$/iu;
/** Users choose the keys below these. */
const freeField = /^(commonAnnotations|commonLabels|annotations|labels)$/;

/** It checks the plain values that kustomize will get, so that no tag or anchor can mean something else there. */
export function collectInputs(
  top: Kustomization,
  readBase: (file: string) => Kustomization | null,
  files: Files,
): KustomizeInputs {
  const kustomizations = new Set([top]);
  const paths = new Set<string>();
  const obstacles: string[] = [];
  for (const { file, folder } of kustomizations) {
    const name = file === top.file ? 'it' : file;
    const root = parsePlainYaml(files.text(file)) ?? {};
    const plugin = Object.keys(root).find((field) => pluginField.test(field) && listTexts(root[field], '').length > 0);
    if (plugin) obstacles.push(`${name} has \`${plugin}\`, which may download or run programs`);
    for (const { field, text } of listTexts(root, '')) {
      const isBase = baseField.test(field);
      if (!isBase && !fileField.test(field)) continue;
      const written = withSlashes(/^files$/iu.test(field) ? text.replace(/^[^=]*=/, '') : text);
      const path = pathFrom(folder, written);
      const isInside = !isAbsolute(written) && !/^\.\.(\/|$)/.test(path);
      const baseFile = isBase && isInside ? kustomizationIn(path, files) : null;
      const base = baseFile && readBase(baseFile);
      // A text of several lines is usually a patch, which may contain any address.
      const isFetched = /^https?:/i.test(written) || (!written.includes('\n') && isRemote(written));
      if (isFetched) obstacles.push(`${name} has a remote ${isBase ? 'base' : 'file'}, which isn't fetched`);
      else if (isInside && files.kind(path) === 'file') paths.add(path);
      else if (base) kustomizations.add(base);
      else if (isBase || !isInside)
        obstacles.push(`${name} names \`${written.split('\n')[0]}\`, which is no file or kustomization of the project`);
    }
  }
  return { kustomizations: [...kustomizations], paths, obstacle: obstacles[0] ?? null };
}

/** All texts of a value, each with the nearest key above it. */
function listTexts(value: unknown, field: string): { field: string; text: string }[] {
  if (Array.isArray(value)) return value.flatMap((item) => listTexts(item, field));
  if (typeof value === 'object' && value !== null)
    return Object.entries(value).flatMap(([key, inner]) => (freeField.test(key) ? [] : listTexts(inner, key)));
  return typeof value === 'string' && value !== '' ? [{ field, text: value }] : [];
}
