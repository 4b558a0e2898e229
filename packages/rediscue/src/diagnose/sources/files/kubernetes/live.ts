import { isObject } from '../../../../common/values/json.ts';
import type { FilePlace, VariableOrigin } from '../../../../facts/index.ts';
import { groupName, workloadName } from '../../../../facts/project/program-name.ts';
import type {
  DanglingReference,
  Declarations,
  Files,
  Program,
  Reader,
  StoreEntry,
  Variable,
  VariableLayer,
} from '../reading.ts';
import type { ProjectLookup } from './gaps.ts';
import { HandMade } from './hand-made.ts';
import { kubernetesReader } from './index.ts';
import { type Manifest, manifestOf } from './manifest.ts';
import { manifestSet } from './manifest-set.ts';
import { readSet } from './read-set.ts';
import { storesOf } from './stores.ts';
import type { Node } from './tree.ts';

/** The objects of one namespace, from the cluster's API. They hold secrets, so they stay in memory. */
export interface LiveObjects {
  context: string;
  namespace: string;
  /** Workloads, Services, ConfigMaps, Secrets, network policies. */
  objects: readonly LiveObject[];
  /** A running pod of each workload, by the workload's kind and name: its own specification is what counts. */
  pods: ReadonlyMap<string, LiveObject>;
  /** Whether an object of that kind and name would have been seen, were it there. */
  isSeen(kind: string, name: string): boolean;
  /** The content of a container's file, from a mounted Secret or ConfigMap. Null if it is unknown. */
  mountedFile(program: Omit<LiveProgram, 'subject'>, path: string): string | null;
}

export type LiveObject = Readonly<Record<string, unknown>>;

const maxDepth = 40;

/** The place of an object in a cluster: `kubectl edit` opens it. */
export const livePlace = (context: string, namespace: string, kind: string, name: string): FilePlace => ({
  file: `kubernetes://${encodeURIComponent(context)}/${namespace}/${kind.toLowerCase()}/${name}`,
});

/** A virtual file, so that the reader also runs in a project without manifests. */
const virtualPath = 'kubernetes:live';

/** The project's files with those of the cluster beside them. */
export const withCluster = (files: Files): Files => ({
  paths: [...files.paths, virtualPath],
  text: (path) => (path === virtualPath ? null : files.text(path)),
  bytes: (path) => (path === virtualPath ? null : files.bytes(path)),
  kind: (path) => files.kind(path),
  name: files.name,
  root: files.root,
  environment: files.environment,
  renderer: files.renderer,
});

/**
 * The readers, of which the one for manifests also reads the cluster. `onPrograms` gets the programs that run there.
 */
export function readersWithCluster(
  readers: readonly Reader[],
  live: LiveObjects,
  onPrograms: (programs: readonly LiveProgram[]) => void,
): Reader[] {
  return [...readers.filter(({ id }) => id !== kubernetesReader.id), liveReader(live, onPrograms)];
}

/** A program of the cluster, and the workload that starts it. */
export interface LiveProgram {
  /** Its subject in facts. */
  subject: string;
  workload: { kind: string; name: string };
  /** Null: its only one. */
  container: string | null;
}

function liveReader(live: LiveObjects, onPrograms: (programs: readonly LiveProgram[]) => void): Reader {
  return {
    id: kubernetesReader.id,
    detect: (path) => path === virtualPath || kubernetesReader.detect(path),
    read(paths, files) {
      const written = kubernetesReader.read(
        paths.filter((path) => path !== virtualPath),
        files,
      );
      const { reading, programs } = joined(live, written, files);
      onPrograms(programs);
      return reading;
    },
  };
}

function joined(
  live: LiveObjects,
  written: Declarations,
  files: Files,
): { reading: Declarations; programs: LiveProgram[] } {
  const own = live.objects.flatMap((object) => manifestOfObject(object, live) ?? []);
  const inProject: ProjectLookup = {
    isDeclared: () => false,
    isSelected: () => true,
    isServed: () => true,
    handMade: new HandMade(files),
  };
  const label = `cluster ${live.context}`;
  const read = (manifests: readonly Manifest[]) =>
    readSet(
      manifestSet({ label, kustomize: false, open: false, manifests, live: (kind, name) => live.isSeen(kind, name) }),
      inProject,
      () => false,
    );
  const reading = read(own);
  const stores = own.filter(({ kind }) => kind === 'Secret' || kind === 'ConfigMap' || kind === 'Service');
  const taken = new Map<string, FilePlace>();
  const programs: LiveProgram[] = [];
  const replaced = new Set<Program>();
  const running = reading.programs.map((program): Program => {
    const workload = own.find(({ file }) => file === program.place.file);
    const pod = live.pods.get(`${workload?.kind} ${workload?.name}`);
    const layers = pod === undefined ? null : layersOfPod(pod, program, stores, live, read);
    const runs: VariableOrigin =
      layers === null
        ? { kind: 'running', what: workload?.kind ?? 'workload', name: workloadName(program.name) }
        : { kind: 'running', what: 'pod', name: layers.pod };
    // The running pod's variables beat those that its workload would give a new pod.
    const effective = layers === null ? program : { ...program, layers: stacked(runs, layers.layers, program.layers) };
    const twin = twinOf(program, written.programs ?? [], live.namespace);
    const whole =
      twin === null
        ? effective
        : {
            ...effective,
            place: twin.place,
            folder: twin.folder,
            dockerfile: twin.dockerfile,
            layers: stacked(runs, effective.layers, filled(twin.layers, own)),
          };
    if (twin !== null) {
      replaced.add(twin);
      taken.set(program.name, twin.place);
    }
    const where = {
      workload: { kind: workload?.kind ?? '', name: workload?.name ?? workloadName(program.name) },
      container: program.name.split('/')[1] ?? null,
    };
    programs.push({ subject: `${whole.name} in ${whole.place.file}`, ...where });
    return { ...whole, mountedFile: (path) => live.mountedFile(where, path) };
  });
  const liveNames = new Set(running.map(({ name }) => name));
  const workloads = new Set((written.programs ?? []).map(({ name }) => workloadName(name)));
  // The cluster's own Services show which pods they select.
  const isOfService = ({ kind, by }: DanglingReference) => kind === 'service' && !workloads.has(by);
  return {
    reading: {
      ...written,
      programs: [...running, ...(written.programs ?? []).filter((program) => !replaced.has(program))],
      objects: renewed(reading.objects, written.objects, ({ kind, name }) => `${kind} ${name}`),
      configMaps: renewed(reading.configMaps, written.configMaps, ({ name }) => name),
      serviceLinks: renewed(reading.serviceLinks, written.serviceLinks, ({ service }) => service),
      dangling: [
        ...reading.dangling.map((each): DanglingReference => ({ ...each, place: taken.get(each.by) ?? each.place })),
        ...(written.dangling ?? []).filter((each) => !liveNames.has(each.by) && !isOfService(each)),
      ],
      problems: [...(written.problems ?? []), ...reading.problems],
    },
    programs,
  };
}

/** An object in the cluster replaces the same one in a file, which may be older. */
function renewed<T>(live: readonly T[], written: readonly T[] = [], keyOf: (one: T) => string): T[] {
  const known = new Set(live.map(keyOf));
  return [...live, ...written.filter((each) => !known.has(keyOf(each)))];
}

/** The manifest of the same name: one of the very namespace, or one that names none and is for no variant. */
function twinOf(program: Program, written: readonly Program[], namespace: string): Program | null {
  const named = written.filter((each) => each.format === 'kubernetes' && each.name === program.name);
  return (
    named.find(({ group }) => groupName(group) === namespace) ??
    named.find(({ group, variant }) => variant === null && groupName(group) === 'default') ??
    null
  );
}

/** The stronger layers as one that holds what they say otherwise than the weaker ones, above these. */
function stacked(
  origin: VariableOrigin,
  strong: readonly VariableLayer[],
  weak: readonly VariableLayer[],
): VariableLayer[] {
  const [above, below] = [effectiveOf(strong), effectiveOf(weak)];
  const other = [...above.values()].filter((variable) => !isSame(variable, below.get(variable.name)));
  // The program doesn't have variables that only the weaker layers set.
  const gone = [...below.values()].flatMap((variable) =>
    above.has(variable.name) || variable.value === ''
      ? []
      : [{ name: variable.name, value: '', place: variable.place }],
  );
  return [
    ...(other.length + gone.length > 0 ? [{ origin, variables: [...other, ...gone] }] : []),
    ...strongOnly(strong, weak),
  ];
}

const idOf = ({ kind, name, key }: StoreEntry): string => [kind, name, key].join('/');

/** A manifest names Secrets and ConfigMaps that no file holds: applied, it gets those of the cluster. */
function filled(layers: readonly VariableLayer[], own: readonly Manifest[]): VariableLayer[] {
  const known = new Map<string, string | null>(
    own
      .flatMap((manifest) => storesOf(manifest))
      .flatMap(({ by, name, entries }) =>
        [...entries.values()].map(({ key, value }) => [idOf({ kind: by, name, key }), value] as const),
      ),
  );
  return layers.map(({ origin, variables }) => ({
    origin,
    variables: variables.map((variable) =>
      variable.value === null && variable.from?.entry
        ? { ...variable, value: known.get(idOf(variable.from.entry)) ?? null }
        : variable,
    ),
  }));
}

/** If both say the same, the places of the weaker layers are kept: people change those. */
const strongOnly = (strong: readonly VariableLayer[], weak: readonly VariableLayer[]): VariableLayer[] =>
  weak.length > 0 ? [...weak] : [...strong];

const isSame = (one: Variable, other: Variable | undefined): boolean =>
  other !== undefined && one.value === other.value && (one.value !== null || one.from?.what === other.from?.what);

function effectiveOf(layers: readonly VariableLayer[]): Map<string, Variable> {
  const found = new Map<string, Variable>();
  for (const { variables } of layers)
    for (const variable of variables) if (!found.has(variable.name)) found.set(variable.name, variable);
  return found;
}

/** The variables of the same container in a pod that runs. */
function layersOfPod(
  pod: LiveObject,
  program: Program,
  stores: readonly Manifest[],
  live: LiveObjects,
  read: (manifests: readonly Manifest[]) => { programs: readonly Program[] },
): { pod: string; layers: VariableLayer[] } | null {
  const manifest = manifestOfObject({ ...pod, apiVersion: 'v1', kind: 'Pod' }, live);
  if (manifest === null) return null;
  const containers = read([...stores, manifest]).programs;
  // After the name of its workload, a container has the same name in each pod.
  const inPod = manifest.name + program.name.slice(workloadName(program.name).length);
  const own = containers.find(({ name }) => name === inPod) ?? single(containers, program);
  return own === undefined ? null : { pod: manifest.name, layers: own.layers };
}

/** A pod may have side cars that its workload does not know: then the container of the same image is meant. */
const single = (containers: readonly Program[], { image }: Program): Program | undefined => {
  const alike = containers.filter((each) => each.image?.value === image?.value);
  return alike.length === 1 ? alike[0] : undefined;
};

/** The declaring parts of an object, without its status, history and owners. */
function manifestOfObject(object: LiveObject, { context, namespace }: LiveObjects): Manifest | null {
  const { metadata, apiVersion, kind } = object;
  const { name, labels, namespace: own } = (metadata ?? {}) as LiveObject;
  if (typeof name !== 'string' || typeof kind !== 'string') return null;
  const kept = Object.fromEntries(Object.entries(object).filter(([key]) => !['metadata', 'status'].includes(key)));
  const place = livePlace(context, typeof own === 'string' ? own : namespace, kind, name);
  const root = nodeOf(
    {
      ...kept,
      apiVersion,
      metadata: { name, namespace: typeof own === 'string' ? own : namespace, ...(labels !== undefined && { labels }) },
    },
    place,
    0,
  );
  return manifestOf(root, place.file);
}

function nodeOf(value: unknown, place: FilePlace, depth: number): Node {
  if (Array.isArray(value) && depth < maxDepth)
    return { is: 'list', items: value.map((item) => nodeOf(item, place, depth + 1)), place };
  if (isObject(value) && depth < maxDepth)
    return {
      is: 'map',
      entries: new Map(Object.entries(value).map(([key, each]) => [key, nodeOf(each, place, depth + 1)])),
      place,
    };
  if (typeof value === 'string')
    return { is: 'scalar', value, text: value, style: value.includes('\n') ? 'literal' : 'quoted', indent: 0, place };
  if (typeof value === 'number' || typeof value === 'boolean')
    return { is: 'scalar', value, text: String(value), style: 'plain', place };
  return { is: 'scalar', value: null, text: '', style: 'plain', place };
}
