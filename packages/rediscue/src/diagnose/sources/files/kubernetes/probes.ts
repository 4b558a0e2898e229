import type { FilePlace, ObjectOf } from '../../../../facts/index.ts';
import { at, type Node, textsAt } from './tree.ts';

type ProbeObject = ObjectOf<'kubernetes-probe'>;

export interface Probe extends Pick<ProbeObject['data'], 'probe' | 'type'> {
  /** Words of an exec probe; may hold secrets. */
  command: string[] | null;
  place: FilePlace;
}

const types = { exec: 'exec', httpGet: 'http', tcpSocket: 'tcp', grpc: 'grpc' } as const;

export function probesOf(container: Node): Probe[] {
  return (['liveness', 'readiness', 'startup'] as const).flatMap((probe): Probe | [] => {
    const node = at(container, `${probe}Probe`);
    const field = (Object.keys(types) as (keyof typeof types)[]).find((each) => at(node, each) !== undefined);
    if (!node || field === undefined) return [];
    const how = at(node, field);
    return {
      probe,
      type: types[field],
      command: field === 'exec' ? textsAt(how, 'command') : null,
      place: at(how, 'command')?.place ?? how?.place ?? node.place,
    };
  });
}

export const probeObject = ({ probe, type, place }: Probe, program: string): ProbeObject => ({
  kind: 'kubernetes-probe',
  name: `${program} ${probe}`,
  place,
  data: { program, probe, type },
});

/**
 * The command that checks whether a container is healthy: readiness before liveness, since it decides which pods get
 * requests.
 */
export function healthCheckOf(probes: readonly Probe[]): { value: string[]; place: FilePlace } | null {
  for (const wanted of ['readiness', 'liveness']) {
    const found = probes.find(({ probe, type }) => probe === wanted && type === 'exec');
    if (found?.command) return { value: found.command, place: found.place };
  }
  return null;
}
