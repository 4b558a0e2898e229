import { join, normalize } from 'node:path/posix';
import type { Files, ReadingProblem } from '../../reading.ts';
import { yamlRefusal } from '../../refusal/yaml.ts';
import { variantOf } from '../paths.ts';
import { type Node, textAt } from '../tree.ts';
import { chunksOf, parseChunk } from '../yaml.ts';

/** A `kustomization.yaml`. */
export interface Kustomization {
  file: string;
  folder: string;
  root: Node;
  isComponent: boolean;
}

const names = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];

/** Null if the file isn't a kustomization, such as Flux's object of the same name. */
export function readKustomization(file: string, files: Files, problems: ReadingProblem[]): Kustomization | null {
  const text = files.text(file);
  const [chunk] = text === null ? [] : chunksOf(text);
  if (!chunk) return null;
  const own: ReadingProblem[] = [];
  const root = parseChunk(file, chunk, own);
  if (root === null) {
    if (!/\{\{|\{%/.test(chunk.text))
      problems.push(
        ...own,
        ...yamlRefusal(file, text ?? '', { by: 'kubectl', starts: true, variant: variantOf(file) }),
      );
    return null;
  }
  problems.push(...own);
  const apiVersion = textAt(root, 'apiVersion');
  if (root.is !== 'map' || (apiVersion !== null && !apiVersion.startsWith('kustomize.config.k8s.io/'))) return null;
  return {
    file,
    folder: file.split('/').slice(0, -1).join('/') || '.',
    root,
    isComponent: textAt(root, 'kind') === 'Component',
  };
}

/** The kustomization file of a folder, null without one. */
export const kustomizationIn = (folder: string, files: Files): string | null =>
  names.map((name) => join(folder, name)).find((path) => files.kind(path) === 'file') ?? null;

/** A path of a kustomization, relative to the project's folder; it may be outside of that. */
export const pathFrom = (folder: string, path: string): string =>
  normalize(join(folder, path)).replace(/(?<=.)\/$/, '');

/** An address of another repository or host. */
export const isRemote = (path: string): boolean =>
  /^[a-z+]+:\/\/|^git@|^(www\.)?(github|gitlab|bitbucket)\.(com|org)[/:]|\?(ref|version)=|\/\/.*\?|\.git(\/|$)/i.test(
    path,
  );
