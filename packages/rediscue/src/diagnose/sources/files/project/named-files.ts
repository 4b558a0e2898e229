import { isAbsolute, join } from 'node:path/posix';
import type { Files, Program } from '../reading.ts';
import type { RawLayer } from './effective-layers.ts';

/**
 * `REDIS_PASSWORD_FILE` and its like name a file: in a container the one that is mounted there, elsewhere one beside
 * the application.
 */
export function withFiles(
  layers: readonly RawLayer[],
  folder: string,
  program: Program | null,
  files: Files,
): RawLayer[] {
  const mountedFile = program?.mountedFile;
  if (mountedFile) return layers.map((layer) => withPodPasswords(layer, mountedFile));
  const resolved = (value: string): string => {
    const mount = program?.mounts.find(({ source, target }) => source !== null && target === value);
    if (mount?.source) return isAbsolute(mount.source) ? mount.source : join(files.root, mount.source);
    return isAbsolute(value) ? value : join(files.root, folder, value);
  };
  return layers.map((layer) => ({
    ...layer,
    variables: layer.variables.map((variable) =>
      variable.place !== null && variable.value && variable.name.endsWith('_FILE')
        ? { ...variable, value: resolved(variable.value) }
        : variable,
    ),
  }));
}

/** No path of a running pod is read on this machine. */
const withPodPasswords = ({ origin, variables }: RawLayer, read: (path: string) => string | null): RawLayer => ({
  origin,
  variables: variables.map((variable) => {
    const { name, value } = variable;
    if (!value || !name.endsWith('_PASSWORD_FILE')) return variable;
    const password = read(value)?.replace(/\r?\n$/, '') ?? null;
    return { ...variable, name: name.replace(/_FILE$/, ''), shown: name, value: password };
  }),
});
