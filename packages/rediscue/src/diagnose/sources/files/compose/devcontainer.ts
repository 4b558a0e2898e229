import { type Node, parseTree } from 'jsonc-parser';
import type { Files, Variable, VariableLayer } from '../reading.ts';
import { linesOf, tooDeepJsonAt } from '../settings/index.ts';
import { resolvePath } from './paths.ts';

/** Source: containers.dev, "devcontainer.json reference". */
function settingsIn(files: Files, folder: string): ((key: string) => Node | undefined) | null {
  const text = files.text(pathIn(folder));
  if (!text?.includes('dockerComposeFile') || tooDeepJsonAt(text) !== null) return null;
  const root = parseTree(text, [], { allowTrailingComma: true });
  return (key) => pairsOf(root).find(([name]) => name === key)?.[1];
}

const pathIn = (folder: string): string => (folder === '.' ? 'devcontainer.json' : `${folder}/devcontainer.json`);

const pairsOf = (node: Node | undefined): [string, Node][] =>
  (node?.type === 'object' ? (node.children ?? []) : []).flatMap(({ children: [key, value] = [] }) =>
    key && value ? [[String(key.value), value]] : [],
  );

/**
 * The compose files that a devcontainer.json in the same folder names. Null if there is no such file, or one of them is
 * missing.
 */
export function devcontainerFiles(files: Files, folder: string): string[] | null {
  // One file, or several in compose's order.
  const named = settingsIn(files, folder)?.('dockerComposeFile');
  const paths = (named?.type === 'array' ? (named.children ?? []) : [named]).flatMap((each) =>
    each?.type === 'string' ? [resolvePath(folder, String(each.value))] : [],
  );
  return paths.length > 0 && paths.every((path) => files.kind(path) === 'file') ? paths : null;
}

/** The variables that devcontainer.json gives to programs in its service, the strongest first. */
export function devcontainerLayers(files: Files, folder: string, service: string): VariableLayer[] {
  const setting = settingsIn(files, folder);
  if (setting?.('service')?.value !== service) return [];
  const lines = linesOf(pathIn(folder), files.text(pathIn(folder)) ?? '');
  return ['remoteEnv', 'containerEnv'].flatMap((name): VariableLayer[] => {
    const variables = pairsOf(setting(name)).map(([variable, { value, offset }]): Variable => {
      const text = typeof value === 'string' ? value : null;
      // `${localEnv:REDIS_URL}`
      return { name: variable, value: text?.includes('${') ? null : text, place: lines.at(offset) };
    });
    return variables.length > 0 ? [{ origin: { kind: 'entry', name, of: service }, variables }] : [];
  });
}
