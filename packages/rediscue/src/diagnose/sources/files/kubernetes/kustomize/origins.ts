import type { FilePlace } from '../../../../../facts/index.ts';
import type { Files } from '../../reading.ts';
import type { Manifest, ManifestFile } from '../manifest.ts';
import { at, entriesAt, itemsAt, mapping, type Node, textAt } from '../tree.ts';
import { chunksOf, parseChunk } from '../yaml.ts';
import { listGenerators } from './generators.ts';
import type { KustomizeInputs } from './inputs.ts';
import { type Kustomization, pathFrom } from './kustomization.ts';

/** Gives what kustomize printed the places where it is written: in a resource, a patch or the source of a generator. */
export function traceOrigins(
  printed: readonly Manifest[],
  top: Kustomization,
  { kustomizations }: KustomizeInputs,
  manifestsIn: (path: string) => ManifestFile,
  files: Files,
): Manifest[] {
  const generators = kustomizations.flatMap((each) => listGenerators(each, files));
  const patches = kustomizations.flatMap((each) => listPatches(each, files));
  const operands = patches.flatMap((patch) => itemsAt(patch).flatMap((operation) => at(operation, 'value') ?? []));
  return printed.map((manifest) => {
    const { kind, name } = manifest;
    const origin = textAt(manifest.root, 'metadata', 'annotations', 'config.kubernetes.io/origin') ?? '';
    const path = /^path: (.*)/m.exec(origin)?.[1];
    const resources = path === undefined ? [] : manifestsIn(pathFrom(top.folder, path)).manifests;
    // Prefixes and suffixes make a name longer.
    const [written] = [...resources, ...generators]
      .filter((each) => each.kind === kind && name.includes(each.name))
      .toSorted((a, b) => b.name.length - a.name.length);
    const isOwn = (node: Node) => [name, written?.name].includes(textAt(node, 'metadata', 'name') ?? '');
    const changes = [...patches, ...generators.map(({ root }) => root)].filter((each) => textAt(each, 'kind') === kind);
    const sources = [...changes.filter(isOwn), ...(written ? [written.root] : [])];
    const place = written?.root.place ?? { file: top.file };
    const root = placeNode(manifest.root, sources, { file: top.file }, operands);
    const decoded = kind === 'Secret' ? decodeSecret(root, sources) : root;
    return { ...manifest, root: { ...decoded, place }, file: place.file, place, writtenName: written?.name ?? name };
  });
}

/** The documents of all patches, whether they are in files or in the kustomization. */
function listPatches({ file, folder, root }: Kustomization, files: Files): Node[] {
  return ['patches', 'patchesStrategicMerge', 'patchesJson6902']
    .flatMap((field) => itemsAt(root, field).toReversed())
    .flatMap((item) => {
      const node = at(item, 'path') ?? at(item, 'patch') ?? item;
      if (node.is !== 'scalar') return [];
      const { text, style, indent = 0, place } = node;
      if (style === 'literal') return parseChunk(file, { text, line: (place.line ?? 0) + 1, indent }, []) ?? [];
      const path = pathFrom(folder, text);
      return chunksOf(files.text(path) ?? '').flatMap((chunk) => parseChunk(path, chunk, []) ?? []);
    });
}

/**
 * `sources` have what is written at the node's path, the stronger first. `operands` are the values of JSON patches. A
 * value that none of them has gets no line, so that no fix edits one.
 */
function placeNode(
  node: Node,
  sources: readonly Node[],
  unknown: FilePlace,
  operands: readonly Node[],
  key = '',
): Node {
  if (node.is === 'scalar') {
    const isSame = (each: Node) => each.is === 'scalar' && each.text === node.text;
    const patched = operands.filter(isSame);
    const same = sources.find(isSame) ?? (patched.length === 1 && sources.length > 0 ? patched[0] : undefined);
    if (same?.is === 'scalar') return { ...same, value: node.value };
    const renamed = sources.find((each) => /name$/i.test(key) && node.text.includes(textAt(each) ?? '\n'));
    return { ...node, style: 'quoted', place: renamed?.place ?? unknown };
  }
  const place = sources.at(-1)?.place ?? unknown;
  if (node.is === 'map') {
    const entries = entriesAt(node).map(([name, value]): [string, Node] => {
      const below = sources.flatMap((each) => at(each, name) ?? []);
      return [name, placeNode(value, below, unknown, operands, name)];
    });
    return mapping(entries, place);
  }
  const items = node.items.map((item, index) => {
    const name = textAt(item, 'name');
    const isNamed = (each: Node) => textAt(each, 'name') === name;
    const below = sources.flatMap((each) => (name === null ? itemsAt(each)[index] : itemsAt(each).find(isNamed)) ?? []);
    const added = name !== null && below.length === 0 ? operands.filter(isNamed) : [];
    return placeNode(item, added.length === 1 ? added : below, unknown, operands);
  });
  return { is: 'list', items, place };
}

/** kustomize prints generated values in base64. They are written as plain text, and a fix must treat them so. */
function decodeSecret(root: Node, sources: readonly Node[]): Node {
  const data = new Map(entriesAt(root, 'data'));
  const plain = new Map(entriesAt(root, 'stringData'));
  for (const [key, value] of data) {
    const text = Buffer.from(textAt(value) ?? '', 'base64').toString();
    const written = sources.map((each) => at(each, 'stringData', key)).find((each) => textAt(each) === text);
    if (written === undefined || plain.has(key)) continue;
    plain.set(key, written);
    data.delete(key);
  }
  const fields = new Map(entriesAt(root)).set('data', mapping(data, root.place));
  return mapping(fields.set('stringData', mapping(plain, root.place)), root.place);
}
