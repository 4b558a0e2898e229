import type { EndpointView } from '../define.ts';
import { type Action, fix, run, type Step } from '../fixes/index.ts';
import { insideContainer } from '../fixes/steps.ts';
import { type Container, engine, isDown, serverContainer } from '../live/index.ts';

/** Docker or Podman runs the server: its files are changed through the engine, and not with this machine's programs. */
export const isInContainer = (at: EndpointView): boolean => serverContainer(at)?.pod === null;

/** Only this server can have made the project's backups. */
export const hasOwnBackup = (at: EndpointView): boolean =>
  at.target.project.targets.length === 1 && at.target.entries.length === 1 && !!at.machine.get('backups')?.newest;

export const restoreInContainer = (at: EndpointView): Action | null =>
  hasOwnBackup(at)
    ? fix('Restore the newest backup, and start the container. What was written after it is lost', [], {
        runbook: 'restore-backup',
      })
    : null;

interface Ownership {
  folder: string;
  user: string;
  /** These two are for what earlier steps of the same fix have done. */
  isStopped?: boolean;
  newFiles?: readonly string[];
}

/** Gives the data folder and its data files to the server's user. Whatever else is mounted there keeps its owner. */
export function ownInContainer(
  at: EndpointView,
  { name, image }: Container,
  { folder, user, isStopped = isDown(at), newFiles = [] }: Ownership,
  again: readonly Step[],
): Step[] {
  const beside = ['run', '--rm', '--network', 'none', '--volumes-from', name, '-u', '0', '--entrypoint'];
  const asRoot = (program: string, ...rest: string[]) =>
    run(engine(at), ...(isStopped ? [...beside, program, image] : ['exec', '-u', '0', name, program]), ...rest);
  const { inContainer, mode, snapshot, appendOnly } = at.get('data') ?? {};
  const log = appendOnly?.manifest?.replace(/\/[^/]*$/, '');
  const present = inContainer?.paths ?? [snapshot?.state === 'ok' ? snapshot.file : [], log ?? []].flat();
  const paths = [...new Set([...present, ...newFiles])];
  return [
    asRoot('chown', user, folder),
    ...(paths.length === 0 ? [] : [asRoot('chown', '-R', user, ...paths)]),
    ...(mode?.at(-3) === '7' ? [] : [asRoot('chmod', 'u+rwX', folder, ...paths)]),
    ...again.map((step) => fromInside(at, step)),
  ];
}

/** Sends a command with the client of the server's container, which lacks the certificates for TLS. */
export const fromInside = (at: EndpointView, step: Step): Step =>
  step.do === 'command' && !step.server.tls ? { ...step, server: { ...step.server, ...insideContainer(at) } } : step;
