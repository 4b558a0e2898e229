import { basename } from 'node:path/posix';
import type { Files } from '../../reading.ts';
import type { Manifest } from '../manifest.ts';
import { at, itemsAt, mapping, type Node, scalar, textAt, textsAt } from '../tree.ts';
import { type Kustomization, pathFrom } from './kustomization.ts';

type Entry = [key: string, value: Node];

const kinds = [
  { field: 'configMapGenerator', kind: 'ConfigMap', data: 'data' },
  { field: 'secretGenerator', kind: 'Secret', data: 'stringData' },
];

/** Where the values of generated ConfigMaps and Secrets are written, in the form of such objects. */
export function listGenerators(
  { root, folder }: Kustomization,
  files: Files,
): Pick<Manifest, 'kind' | 'name' | 'root'>[] {
  return kinds.flatMap(({ field, kind, data }) =>
    itemsAt(root, field).flatMap((item) => {
      const name = at(item, 'name');
      if (name?.is !== 'scalar') return [];
      const fields: Entry[] = [
        ['kind', scalar(kind, item.place)],
        ['metadata', mapping([['name', name]], item.place)],
        [data, mapping(listEntries(item, folder, files), item.place)],
      ];
      return [{ kind, name: name.text, root: mapping(fields, item.place) }];
    }),
  );
}

function listEntries(generator: Node, folder: string, files: Files): Entry[] {
  const ofEnvFiles = [...textsAt(generator, 'envs'), textAt(generator, 'env') ?? []].flat().flatMap((path) => {
    const file = pathFrom(folder, path);
    return (files.text(file) ?? '').split(/\r?\n/).flatMap((line, index): Entry[] => {
      const [, key, value = ''] = /^\s*([^#=]+)=(.*)/.exec(line) ?? [];
      const place = { file, line: index + 1, column: line.length - value.length + 1 };
      return key === undefined ? [] : [[key, scalar(value, place)]];
    });
  });
  const ofFiles = textsAt(generator, 'files').map((written): Entry => {
    const [, key, path = ''] = /^(?:([^=]*)=)?(.*)/.exec(written) ?? [];
    const file = pathFrom(folder, path);
    const whole = scalar(files.text(file) ?? '', { file, line: 1, column: 1 });
    return [key ?? basename(path), { ...whole, style: 'literal' }];
  });
  const literals = itemsAt(generator, 'literals').flatMap((node): Entry[] => {
    const [, key, , value = ''] = /^([^=]+)=(["']?)(.*)\2$/s.exec(textAt(node) ?? '') ?? [];
    return key === undefined ? [] : [[key, scalar(value, node.place)]];
  });
  return [...ofEnvFiles, ...ofFiles, ...literals];
}
