import type { Files, Use } from '../reading.ts';
import { isFigaroFile } from '../ruby/paths.ts';
import { isWithin } from './app-root.ts';
import { connectionsOf } from './connections.ts';
import { type Effective, effectiveLayers, type RawLayer } from './effective-layers.ts';
import { asFrameworkReads } from './framework-rules.ts';
import { usesOfRedis } from './other-servers.ts';

export const environmentLayer = ({ environment }: Files): RawLayer => ({
  origin: { kind: 'environment' },
  variables: Object.entries(environment).flatMap(([name, value]) =>
    value === undefined ? [] : [{ name, value, place: null }],
  ),
});

/** The readers find variables by name. If the sources mention a name that the readers missed, it counts as read. */
export function effective(
  layers: readonly RawLayer[],
  uses: readonly Use[],
  files: Files,
  folder: string | null,
  isUnset?: (variable: string) => boolean,
): Effective {
  const read = asFrameworkReads(layers, uses, files, folder);
  const sources = [...new Set(uses.map(({ place }) => place.file))];
  const isSource = (path: string) =>
    folder !== null &&
    isWithin(path, folder) &&
    !isFigaroFile(path, files) &&
    /\.(py|[cm]?[jt]sx?|java|kt|rb|php|go|cs|rs|exs?|ya?ml|toml|properties|ini|json|sh)$/.test(path);
  const mentions = (name: string) =>
    [...sources, ...files.paths.filter(isSource)].some(
      (path) =>
        !/(^|\/)(docker-)?compose[^/]*\.ya?ml$/.test(path) &&
        [name, `Figaro.env.${name.toLowerCase()}`].some((each) => mentionsName(files.text(path), each)),
    );
  const seen = connectionsOf(usesOfRedis(read.uses, read.layers), read.layers, isUnset).map((each) =>
    effectiveLayers(each.layers, each.uses, mentions),
  );
  const [first] = seen;
  return {
    stacks: seen.flatMap(({ stacks }) => stacks),
    unread: (first?.unread ?? []).filter(({ name }) =>
      seen.every(({ unread }) => unread.some((other) => other.name === name)),
    ),
    unknown: new Set(seen.flatMap(({ unknown }) => [...unknown])),
  };
}

const wordCharacter = /[A-Za-z0-9_]/;

/** Whether a text contains a name as a whole word. */
function mentionsName(text: string | null, name: string): boolean {
  if (text === null || name === '') return false;
  // A manifest of Kubernetes sets it.
  if (/^apiVersion:/m.test(text) && /^kind:/m.test(text))
    return text.includes(`$(${name})`) || text.includes(`\${${name}`);
  for (let at = text.indexOf(name); at !== -1; at = text.indexOf(name, at + 1))
    if (!wordCharacter.test(text[at - 1] ?? ' ') && !wordCharacter.test(text[at + name.length] ?? ' ')) return true;
  return false;
}
