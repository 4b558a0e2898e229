import { readFileSync, statSync } from 'node:fs';
import { join, relative } from 'node:path';
import { decodeText } from '../../../common/files/text-file.ts';
import { isRedisTool } from '../../../common/names/image-name.ts';
import { isOwnMachine } from '../../../common/network/own-machine.ts';
import { rememberSecretsIn } from '../../../common/secrets/known-secrets.ts';
import { realFolder } from '../../../redis/target/compose-origin.ts';
import { composeName, isDefaultName } from '../../sources/files/compose/names.ts';
import type { FoundFiles } from '../../sources/files/project/files.ts';
import { type DeclaredTarget, filesIn, projectModel, readersFor } from '../../sources/files/project/index.ts';
import { isLive } from '../../sources/files/project/is-live.ts';
import type { Files, Reader } from '../../sources/files/reading.ts';
import type { Engine } from '../../sources/probes/runtime/engine.ts';
import { pathIn } from './started-projects.ts';

const engineMs = 5000;
const maxFileBytes = 1024 * 1024;

const hasCompose = ({ paths }: Files): boolean => paths.some((path) => composeName(path) !== null);

/** The files that run in each folder with a Redis. A folder whose containers come from several calls has no answer. */
function startedFiles(engines: readonly Pick<Engine, 'listed'>[], root: string): NonNullable<Files['started']> {
  const top = realFolder(root);
  const containers = engines
    .flatMap(({ listed }) => listed)
    .flatMap(({ call, image, service, state }) => {
      const folder = call?.origin.folder;
      if (!call || !folder) return [];
      const shown = (files: readonly string[]) => files.map((file) => pathIn(top, folder, file));
      return {
        folder: relative(top, folder) || '.',
        files: { paths: shown(call.files), envFiles: shown(call.envFiles).toReversed() },
        isUp: state === 'running' || state === 'restarting',
        isRedis: /redis|valkey/i.test(`${service} ${image}`) && !isRedisTool(image),
      };
    });
  const agreed = containers.filter(({ folder, files, isRedis }) => {
    const beside = containers.filter((other) => other.folder === folder);
    return (
      isRedis &&
      beside.some(({ isUp }) => isUp) &&
      beside.every((other) => other.files.paths.join() === files.paths.join())
    );
  });
  // Of several in one folder, one that runs has the last word.
  return new Map(
    agreed.toSorted((a, b) => Number(a.isUp) - Number(b.isUp)).map(({ folder, files }) => [folder, files]),
  );
}

/** Its server is in the project, or its container has `localhost` or a mistyped name of a service. */
const isMeantForProject = ({ server, runs, target }: DeclaredTarget): boolean =>
  Boolean(server) ||
  (runs === 'container' && target.fact.addresses.every(({ host }) => isOwnMachine(host) || /^[\w-]+$/.test(host)));

/** What runs here may be a second system. It must not replace a Redis elsewhere, or stand beside one. */
function isSameSystem(usual: readonly DeclaredTarget[], started: readonly DeclaredTarget[]): boolean {
  const sameAs = ({ target }: DeclaredTarget) => started.find((each) => each.target.fact.name === target.fact.name);
  if (usual.length === started.length && usual.every(sameAs)) return true;
  const isOwn = (each: DeclaredTarget) =>
    sameAs(each)?.server || (each.server && each.runs === 'container' && started.some(isMeantForProject));
  return usual.every(isOwn);
}

/** Null unless it is a file of a usual size that this user may read. */
function textOutside(path: string): string | null {
  try {
    const stats = statSync(path);
    if (!stats.isFile() || stats.size > maxFileBytes) return null;
    const text = decodeText(readFileSync(path));
    rememberSecretsIn(text);
    return text;
  } catch {
    return null;
  }
}

/** Lets these files be read as Compose was called for them, if that was with `-f` or `--env-file`. */
export function followContainers(
  files: Files,
  readers: readonly Reader[],
  engines: readonly Pick<Engine, 'listed'>[],
): void {
  if (!hasCompose(files)) return;
  const started = new Map([...startedFiles(engines, files.root)].filter(([folder]) => !folder.startsWith('..')));
  const calls = [...started.values()];
  if (calls.every(({ paths, envFiles }) => envFiles.length === 0 && paths.every(isDefaultName))) return;
  // The project's own files can't lead out of it, but a container's labels may: `--env-file /etc/shop.env`.
  const { text: inside } = files;
  const outside = new Map(
    calls
      .flatMap(({ paths, envFiles }) => [...paths, ...envFiles])
      .filter((path) => inside(path) === null)
      .map((path) => [path, textOutside(join(files.root, path))]),
  );
  const asStarted = { started, text: (path: string) => outside.get(path) ?? inside(path) };
  const targetsIn = (some: Files) => projectModel(some, readers).targets.filter(isLive);
  if (isSameSystem(targetsIn({ ...files }), targetsIn({ ...files, ...asStarted }))) Object.assign(files, asStarted);
}

/** A project's files as a diagnosis reads them. */
export async function filesAsStarted(folder: string, environment?: Files['environment']): Promise<FoundFiles> {
  const files = filesIn(folder, environment && { environment });
  if (!hasCompose(files)) return files;
  const { openEngines } = await import('../../sources/probes/machine.ts');
  const { engines } = await openEngines(environment ?? process.env, engineMs, new AbortController().signal);
  followContainers(files, await readersFor(files.paths), engines);
  return files;
}
