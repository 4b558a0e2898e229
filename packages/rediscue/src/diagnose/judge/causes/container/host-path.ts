import type { Container } from '../live/index.ts';

/** The host's path for a path in a container; null if no folder or file of the host is mounted there. */
export function hostPathOf(
  { mounts }: Pick<Container, 'mounts'>,
  path: string,
  types: readonly string[] = ['bind'],
): string | null {
  const [mount] = mounts
    .filter(({ destination }) => path === destination || path.startsWith(`${destination.replace(/\/$/, '')}/`))
    .toSorted((a, b) => b.destination.length - a.destination.length);
  return mount && types.includes(mount.type)
    ? mount.source + path.slice(mount.destination.replace(/\/$/, '').length)
    : null;
}
