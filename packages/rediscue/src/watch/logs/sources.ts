import { existsSync } from 'node:fs';
import { isAbsolute, join, resolve } from 'node:path';
import { procPath } from '../../common/os/proc.ts';
import type { Evidence } from '../../diagnose/report/contract.ts';
import type { SeenContainer } from '../../diagnose/sources/probes/runtime/index.ts';
import type { FactData } from '../../facts/index.ts';
import { defaultDir, layout } from '../../stack/layout.ts';
import type { Diagnosis } from '../incidents/index.ts';
import type { Subject } from '../subject.ts';

/** A log that the agent follows. */
export interface LogSource {
  /** The name for people: the server, the container, or the file of an application. */
  name: string;
  /** Its lines are those of a Redis or Valkey server. */
  isServer: boolean;
  group: string | null;
  instance: string | null;
  place: { file: string } | SeenContainer;
}

export const keyOf = ({ place }: LogSource): string =>
  'file' in place ? `file ${place.file}` : `container ${place.container}`;

/**
 * The logs that a diagnosis found: those of watched servers, and of the applications that use them. `folder`: that of
 * the project.
 */
export function sourcesIn({ at, report }: Diagnosis, watched: readonly Subject[], folder: string): LogSource[] {
  const { evidence } = report;
  const subjects = new Map(watched.map((subject) => [subject.instance, subject]));
  const found: LogSource[] = [];
  for (const { probe, subject, data } of evidence) {
    const server = subjects.get(subject);
    if (probe === 'appLog') found.push(...ofApplication(data as FactData<'appLog'>, folder, at));
    if (server === undefined) continue;
    const about = { group: server.group, instance: server.instance };
    if (probe === 'containers') found.push(...inContainers(data as FactData<'containers'>, about, at));
    if (probe !== 'log') continue;
    const { file } = data as FactData<'log'>;
    // For a container's output, `file` holds the command that shows it.
    if (!isAbsolute(file)) continue;
    const root = rootOf(evidence, subject);
    found.push({ ...about, name: server.instance, isServer: true, place: { file: join(root, file) } });
  }
  return [...new Map(found.map((source) => [keyOf(source), source])).values()];
}

function ofApplication({ file, container }: FactData<'appLog'>, folder: string, seenAt: number): LogSource[] {
  const about = { isServer: false, group: null, instance: null };
  if (container !== undefined)
    return [{ ...about, name: container.name, place: { container: container.name, seenAt } }];
  return file === '-' ? [] : [{ ...about, name: file, place: { file: resolve(folder, file) } }];
}

/** A container that declares this server's address is an application. */
const inContainers = (
  { containers }: FactData<'containers'>,
  { group, instance }: { group: string; instance: string },
  seenAt: number,
): LogSource[] =>
  containers
    .filter(({ part, pod, tiedBy }) => pod === null && (part === 'consumer' || (part === 'server' && isProven(tiedBy))))
    .map(({ name, part }) => {
      const isServer = part === 'server';
      return { name, isServer, group, instance: isServer ? instance : null, place: { container: name, seenAt } };
    });

/** An image or a port that looks like Redis doesn't prove that it is this server. */
const isProven = (tiedBy: readonly string[]): boolean =>
  tiedBy.some((tie) => ['published', 'address', 'name', 'process'].includes(tie));

/** The files of a server in a container, as this machine reaches them. */
function rootOf(evidence: readonly Evidence[], instance: string): string {
  const found = evidence.find(({ probe, subject }) => probe === 'process' && subject === instance)?.data;
  const { containerId = null, pid } = (found ?? {}) as Partial<FactData<'process'>>;
  return containerId === null || pid === undefined ? '/' : procPath(pid, 'root');
}

/** The logs of a project's own stack that belong to no server: diagnoses find the others. */
export function stackSources(project: string): LogSource[] {
  const files = layout(join(project, defaultDir));
  const proxy = files.member({ name: 'proxy' }).log;
  return Object.entries({ supervisor: files.journal, 'supervisor.log': files.supervisorLog, proxy })
    .filter(([, file]) => existsSync(file))
    .map(([name, file]) => ({ name, isServer: false, group: null, instance: null, place: { file } }));
}
