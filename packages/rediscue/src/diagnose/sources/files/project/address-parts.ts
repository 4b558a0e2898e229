import type { Target } from '../../../../redis/target/index.ts';
import type { Layer } from '../environment/index.ts';

/** Records which variables a URL takes its host and port from, because a fix has to change those. */
export function markAddressParts({ fact }: Target, layers: readonly Layer[]): void {
  const [address] = fact.addresses;
  if (address === undefined) return;
  for (const source of fact.sources) {
    const parts = layers.flatMap(({ values, place, parts: partsOf }) =>
      Object.keys(values).flatMap((name) =>
        source.part === undefined && source.place !== null && place(name) === source.place
          ? (partsOf?.(name) ?? [])
          : [],
      ),
    );
    const found = (['host', 'port'] as const).flatMap((part) => {
      const own = parts.find(({ value }) => value === String(address[part]));
      return own ? [{ part, name: own.name, place: own.place }] : [];
    });
    if (found.length > 0) source.parts = found;
  }
}
