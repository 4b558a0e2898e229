import type { FactData } from '../../../../facts/index.ts';
import type { ListedContainer } from './engine.ts';

type Entry = FactData<'containers'>['containers'][number];

/** Never true for `/`, which monitors mount. */
const covers = (outer: string, path: string): boolean => `${path}/`.startsWith(`${outer}/`);

/** The mounts of a container, each with the running container whose own mount is closest around it. */
export function sharedMounts(
  { id, mounts }: Pick<Entry, 'id' | 'mounts'>,
  listed: readonly Pick<ListedContainer, 'id' | 'names' | 'state' | 'writesTo'>[],
): Entry['mounts'] {
  const others = listed
    .filter((each) => each.id !== id && each.state === 'running')
    .flatMap(({ names: [name = ''], writesTo = [] }) => writesTo.map((source) => ({ name, source })))
    .toSorted((a, b) => b.source.length - a.source.length);
  return mounts.map((mount) => {
    if (mount.type !== 'bind') return mount;
    const sharedWith = others.find(({ source }) => covers(source, mount.source));
    return { ...mount, ...(sharedWith && { sharedWith }) };
  });
}
