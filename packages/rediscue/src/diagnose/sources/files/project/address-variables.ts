import type { DeclaredObject, FilePlace, ObjectOf } from '../../../../facts/index.ts';
import type { Files } from '../reading.ts';
import { searchedOnce } from './cached-search.ts';
import { clientsOf, tools } from './clients-of-code.ts';
import type { Consumer } from './consumer.ts';

const code = /\.(?:[cm]?[jt]sx?|py|rb|go|java|kt|php|rs|cs|exs?|scala|md)$/;

/** Variables that clients read as one address, in a project that declares a managed Redis. */
export function addressVariables(
  consumers: readonly Consumer[],
  objects: readonly DeclaredObject[],
  files: Files,
): ObjectOf<'address-variable'>[] {
  if (!objects.some(({ kind }) => kind === 'managed-redis')) return [];
  const found = consumers.flatMap(({ uses }) => {
    const reads = uses.find(({ means, variable }) => means.endsWith('_CLUSTER_NODES') && variable !== null)?.variable;
    if (reads && placeIn(reads, files)) return [];
    return clientsOf(uses).flatMap(({ place, addresses: [address], library }): ObjectOf<'address-variable'>[] => {
      const variable = address?.variable ?? null;
      const isPlain = /_(?:URL|HOST)$/.test(address?.means ?? '') && !tools.test(place.file);
      const set = variable === null ? null : placeIn(variable, files);
      // Without a client for clusters, some other setting may choose one.
      const mayBeCluster = !reads && /cluster/i.test(files.text(place.file) ?? '');
      if (!variable || !isPlain || !set || mayBeCluster) return [];
      return [
        {
          kind: 'address-variable',
          name: variable,
          place: set,
          data: { library, client: place, reads: reads ?? null },
        },
      ];
    });
  });
  return found.filter(({ data }, index) => found.findIndex((each) => each.data.client === data.client) === index);
}

/** Where a file that deploys the application sets a variable. */
const placeIn = searchedOnce((variable, { paths, text }): FilePlace | null => {
  const set = new RegExp(`(?<!\\w)${variable}["']?\\s*[:=]|name\\s*[:=]\\s*["']?${variable}(?!\\w)`);
  for (const file of paths.filter((path) => !code.test(path) && !/compose|example|sample/.test(path))) {
    const line = (text(file) ?? '').split('\n').findIndex((each) => set.test(each));
    if (line !== -1) return { file, line: line + 1 };
  }
  return null;
});
