import { relative } from 'node:path';
import { isRedisTool } from '../../../common/image-name.ts';
import { isOwnMachine } from '../../../common/own-machine.ts';
import { realFolder } from '../../../redis/target/compose-origin.ts';
import { composeName } from '../../sources/files/compose/names.ts';
import type { FoundFiles } from '../../sources/files/project/files.ts';
import { type DeclaredTarget, filesIn, projectModel, readersFor } from '../../sources/files/project/index.ts';
import { isLive } from '../../sources/files/project/is-live.ts';
import type { Files, Reader } from '../../sources/files/reading.ts';
import type { Engine } from '../../sources/probes/runtime/engine.ts';
import { pathIn } from './started-projects.ts';

const engineMs = 5000;

const hasVariant = (paths: readonly string[]): boolean => paths.some((path) => composeName(path)?.role === 'variant');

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
  return new Map(agreed.map(({ folder, files }) => [folder, files]));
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

/** Lets these files be read as Compose was called for them, if that was with `-f`. */
export function followContainers(
  files: Files,
  readers: readonly Reader[],
  engines: readonly Pick<Engine, 'listed'>[],
): void {
  if (!hasVariant(files.paths)) return;
  const started = startedFiles(engines, files.root);
  const own = [...started.values()].flatMap(({ paths }) => paths).filter((path) => files.paths.includes(path));
  if (!hasVariant(own)) return;
  const targetsIn = (some: Files) => projectModel(some, readers).targets.filter(isLive);
  if (isSameSystem(targetsIn({ ...files }), targetsIn({ ...files, started }))) files.started = started;
}

/** A project's files as a diagnosis reads them. */
export async function filesAsStarted(folder: string, environment?: Files['environment']): Promise<FoundFiles> {
  const files = filesIn(folder, environment && { environment });
  if (!hasVariant(files.paths)) return files;
  const { openEngines } = await import('../../sources/probes/machine.ts');
  const { engines } = await openEngines(environment ?? process.env, engineMs, new AbortController().signal);
  followContainers(files, await readersFor(files.paths), engines);
  return files;
}
