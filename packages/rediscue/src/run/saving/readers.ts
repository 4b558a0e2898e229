import { basename, resolve } from 'node:path';
import { isRead } from '../../diagnose/judge/causes/config/correct-directive.ts';
import { answeringService, atRestart } from '../../diagnose/judge/causes/config/next-starts.ts';
import { ownFile } from '../../diagnose/judge/causes/config/own-file.ts';
import { runningContainer } from '../../diagnose/judge/causes/live/containers.ts';
import type { EndpointView } from '../../diagnose/judge/causes/view.ts';
import { realFolder } from '../../redis/target/compose-origin.ts';

const ofPackage = /^(\/usr\/local|\/opt\/homebrew)?\/etc\/((redis|valkey)\/)?(redis|valkey)\.conf$/;

/** The files of this machine that a running server reads, its main one first. */
export function filesOf(at: EndpointView): string[] {
  const [container, own] = [runningContainer(at), ownFile(at)];
  if (container) return container.start?.files.map(({ path }) => path) ?? [];
  return own === null ? [] : [...new Set([own.file, ...own.directives.map(({ place }) => place.file)])].map(realFolder);
}

/** The ACL file that a container gets from this machine. */
export const aclFileOf = (at: EndpointView): string | undefined =>
  filesOf(at).findLast((path) => basename(path) === basename(atRestart(at)('aclfile')?.value ?? ''));

/**
 * The servers outside `group` that read this file at their next start: other containers, services that have none yet,
 * and the project's other servers.
 */
export function otherReaders(
  at: EndpointView,
  file: string,
  group: readonly EndpointView[],
  project: string,
): string[] {
  const real = (path: string) => realFolder(resolve(project, path));
  const path = real(file);
  const [container, { programs, targets }] = [runningContainer(at), at.target.project];
  const containers = (container?.start?.files.find((each) => each.path === path)?.otherReaders ?? []).filter(
    (name) => !group.some((each) => runningContainer(each)?.name === name),
  );
  const services = programs.filter(
    (service) =>
      service.format === 'compose' &&
      answeringService(at)?.group === service.group &&
      !group.some((each) => runningContainer(each)?.service === service.name) &&
      (service.server?.settings.some(({ place }) => real(place.file) === path) || isRead(service, file)),
  );
  const servers = targets
    .flatMap(({ endpoints }) => endpoints)
    .filter((other) => other.info('run_id') && !group.some((each) => each.info('run_id') === other.info('run_id')))
    .filter((other) => filesOf(other).includes(path));
  // One server may be known in all three ways.
  const found = [services.map(({ name }) => name), containers, servers.map(({ subject }) => subject)];
  const installed = container && ofPackage.test(path) ? ['the Redis that is installed on this machine'] : [];
  return [...new Set(found.find((names) => names.length > 0) ?? installed)];
}
