import type { Evidence } from '../../diagnose/report/contract.ts';
import type { FactData } from '../../facts/index.ts';

type Entry = FactData<'containers'>['containers'][number];
type ContainerField = 'id' | 'name' | 'image' | 'state' | 'exitCode' | 'oomKilled' | 'restartCount' | 'health';

/** A container that holds a watched server, as its engine last described it. */
export interface Container extends Pick<Entry, ContainerField | 'startedAt' | 'finishedAt'> {
  /** `host:port` of the server. */
  instance: string;
}

/** `port` and `image` only suggest that a server is in there. */
const proofs: readonly Entry['tiedBy'][number][] = ['published', 'address', 'name', 'process'];
const holds = ({ part, tiedBy }: Entry): boolean => part === 'server' && tiedBy.some((tie) => proofs.includes(tie));

/** The containers that a diagnosis saw. Only diagnoses ask container engines. */
export function containersIn(evidence: readonly Evidence[]): Container[] {
  const found = new Map<string, Container>();
  for (const { probe, subject: instance, data } of evidence) {
    if (probe !== 'containers') continue;
    for (const entry of (data as FactData<'containers'>).containers.filter(holds)) {
      const { id, name, image, state, exitCode, oomKilled, restartCount, health, startedAt, finishedAt } = entry;
      const about = { id, name, image, instance };
      if (!found.has(name))
        found.set(name, { ...about, state, exitCode, oomKilled, restartCount, health, startedAt, finishedAt });
    }
  }
  return [...found.values()];
}

/** How much memory the container or service of each server may use, in bytes; 0: as much as there is. */
export function memoryLimitsIn(evidence: readonly Evidence[]): Map<string, number> {
  const limits = new Map<string, number>();
  for (const { probe, subject, data } of evidence) {
    if (probe === 'cgroup') limits.set(subject, (data as FactData<'cgroup'>).memoryLimitBytes ?? 0);
    // The kernel doesn't show every container's group, such as one in a virtual machine.
    const [container] = probe === 'containers' ? (data as FactData<'containers'>).containers.filter(holds) : [];
    if (container !== undefined && !limits.has(subject)) limits.set(subject, container.memoryLimitBytes ?? 0);
  }
  return limits;
}
