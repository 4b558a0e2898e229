import { makeProgram } from '../program.ts';
import type { PlacedValue, Port, Program } from '../reading.ts';
import { environmentOf } from './environment.ts';
import type { Lookup } from './lookup.ts';
import { mountsOf } from './mounts.ts';
import { healthCheckOf, type Probe, probesOf } from './probes.ts';
import { bytesOf } from './quantity.ts';
import { expandReferences } from './references.ts';
import { isFilledIn } from './stores.ts';
import { at, isTrueAt, itemsAt, type Node, numberAt, scalarAt, textAt } from './tree.ts';
import type { Workload } from './workloads.ts';

/** A container as a program, with what the shape of a program has no word for. */
export interface ContainerProgram {
  program: Program;
  isInit: boolean;
  probes: Probe[];
  portNames: ReadonlyMap<string, number>;
}

export function programOf(
  workload: Workload,
  container: Workload['containers'][number],
  group: string,
  look: Lookup,
): ContainerProgram {
  const { node, program: name, isInit } = container;
  const environment = environmentOf(node, name, look);
  const exitsFirst = isInit && textAt(node, 'restartPolicy') !== 'Always';
  const probes = exitsFirst ? [] : probesOf(node);
  const hostNetwork = isTrueAt(workload.spec, 'hostNetwork');
  const image = scalarAt(node, 'image');
  const workingFolder = textAt(node, 'workingDir');
  const program = makeProgram({
    name,
    format: 'kubernetes',
    place: scalarAt(node, 'name')?.place ?? node.place,
    group,
    runs: 'pod',
    ...(exitsFirst && { isInit: true }),
    variant: workload.manifest.variant,
    image: image && !isFilledIn(image.text) ? { value: image.text, place: image.place } : null,
    command: commandOf(node, name, environment.lookup, look),
    ...(workingFolder !== null && { workingFolder }),
    layers: environment.layers,
    ...(environment.isOpen && { mayHaveMoreVariables: true }),
    ports: portsOf(node, hostNetwork),
    hostNetwork,
    mounts: mountsOf(node, workload, name, look),
    healthCheck: healthCheckOf(probes),
    restart: restartOf(workload, node, isInit),
    memoryLimitBytes: memoryLimitOf(node, name, look),
    user: userOf(node, workload.spec),
    replicas: workload.replicas,
  });
  const portNames = new Map(
    itemsAt(node, 'ports').flatMap((port): [string, number][] => [
      [textAt(port, 'name') ?? '', numberAt(port, 'containerPort') ?? 0],
    ]),
  );
  return { program, isInit, probes, portNames };
}

/** `command` replaces the image's entry point, `args` its arguments; with `args` alone, the entry point stays. */
function commandOf(
  node: Node,
  by: string,
  lookup: (name: string) => string | null | undefined,
  look: Lookup,
): PlacedValue<string[]> | null {
  const items = [...itemsAt(node, 'command'), ...itemsAt(node, 'args')];
  const [first] = items;
  if (!first) return null;
  const words = items.flatMap((item) => {
    if (item.is !== 'scalar') return [];
    if (item.value !== null && typeof item.value !== 'string' && item.style === 'plain')
      look.problem(
        item.place,
        `a word of the command of ${by} is a ${typeof item.value}, which Kubernetes refuses: quote it`,
      );
    return [expandReferences(item.text, lookup).value ?? item.text];
  });
  return { value: words, place: first.place };
}

function portsOf(node: Node, hostNetwork: boolean): Port[] {
  return itemsAt(node, 'ports').flatMap((item): Port | [] => {
    const inside = scalarAt(item, 'containerPort');
    const number = numberAt(item, 'containerPort');
    if (!inside || number === null || textAt(item, 'protocol') === 'UDP') return [];
    return {
      inside: number,
      outside: numberAt(item, 'hostPort') ?? (hostNetwork ? number : null),
      address: textAt(item, 'hostIP'),
      place: inside.place,
    };
  });
}

/** `Always` where the manifest says nothing, as Kubernetes has it. */
function restartOf(workload: Workload, node: Node, isInit: boolean): PlacedValue<string> | null {
  const own = scalarAt(node, 'restartPolicy');
  const policy = (isInit ? own : undefined) ?? scalarAt(workload.spec, 'restartPolicy');
  if (policy) return { value: policy.text, place: policy.place };
  return workload.kind === 'Job' || workload.kind === 'CronJob'
    ? null
    : { value: 'Always', place: workload.manifest.place };
}

function memoryLimitOf(node: Node, by: string, look: Lookup): PlacedValue<number> | null {
  const limit = scalarAt(node, 'resources', 'limits', 'memory');
  if (!limit || isFilledIn(limit.text) || limit.text.includes('$')) return null;
  const bytes = bytesOf(limit.text);
  if (bytes === null)
    look.problem(
      limit.place,
      `the memory limit of ${by} is no quantity of Kubernetes: it is written like 512Mi or 2Gi`,
    );
  return bytes === null ? null : { value: bytes, place: limit.place };
}

/** The container's own security context before its pod's. `non-root` where only that is said: then root is refused. */
function userOf(node: Node, spec: Node): PlacedValue<string> | null {
  for (const holder of [node, spec]) {
    const user = scalarAt(holder, 'securityContext', 'runAsUser');
    if (user) return { value: user.text, place: user.place };
  }
  const nonRoot = at(node, 'securityContext', 'runAsNonRoot') ?? at(spec, 'securityContext', 'runAsNonRoot');
  return textAt(nonRoot) === 'true' && nonRoot ? { value: 'non-root', place: nonRoot.place } : null;
}
