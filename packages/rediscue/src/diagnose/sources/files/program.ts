import type { FilePlace, ProgramFact, VariableOrigin } from '../../../facts/index.ts';

/**
 * Something that a file starts: a service of compose, a container of a workload, a unit, a process of a Procfile, a
 * script, the service container of a pipeline. Whether it is a server or an application is judged later, by image,
 * command and variables.
 */
export interface Program {
  /** Name in its file: `api`, `web/redis` for a container of a pod with several. */
  name: string;
  /** Reader that found it. */
  format: string;
  place: FilePlace;
  /** Programs of one group reach each other by name: a compose project, a namespace, a pipeline's job, a folder. */
  group: string;
  compose?: ProgramFact['compose'];
  runs: 'host' | 'container' | 'pod';
  /**
   * `test`, `staging`, `production`, … when the file or an overlay is for one; null: for all. Profiles of compose are
   * variants too.
   */
  variant: string | null;
  image: (PlacedValue<string> & { isFromVariable?: true }) | null;
  /** Folder of its sources (compose's `build`, the folder of a Procfile), to tie code and Dockerfile to it. */
  folder: string | null;
  /** Folder in its container in which its command starts, where the file says one. */
  workingFolder?: string;
  /** File that its image is built from. */
  dockerfile: string | null;
  /** The sources of its base images, if the project builds them too. */
  bases?: { folder: string; dockerfile: string }[];
  /** For a Dockerfile: the paths that it copies from the build folder. */
  copied?: { source: string; target: string }[];
  /** The same of all stages: what the image is made from. */
  taken?: string[];
  /** Entry point and arguments as words; null if the image's own apply. A shell's line is one word after `sh`, `-c`. */
  command: PlacedValue<string[]> | null;
  /** The stronger first. */
  layers: VariableLayer[];
  /** It also gets all variables of something that is not here. */
  mayHaveMoreVariables?: true;
  /** Other compose services take its lines, by an anchor or `extends`. */
  isInherited?: true;
  /** A line with one of its variables, below which another may be written in the same form. */
  variableLine?: VariableLine | null;
  ports: Port[];
  /**
   * Networks by name, with the names it has there beside its own. Empty: it uses its host's, or the format has none.
   */
  networks: { name: string; aliases: string[]; place: FilePlace }[];
  /** It shares the network of its host. */
  hostNetwork: boolean;
  mounts: Mount[];
  /** An init container that exits before the others start. */
  isInit?: true;
  /** Its configuration, if an init container copies that from a ConfigMap. */
  copiedConf?: { configMap: string; key: string };
  /** Only for what runs in a cluster: the content of one of its files. Null: not known. */
  mountedFile?: (path: string) => string | null;
  /** `command` as words with `CMD-SHELL` or `CMD` left out: a shell's line is one word. Null: switched off. */
  healthCheck: PlacedValue<string[] | null> | null;
  restart: PlacedValue<string> | null;
  memoryLimitBytes: PlacedValue<number> | null;
  user: PlacedValue<string> | null;
  /** How many of it run; null: the format does not say. */
  replicas: number | null;
  dependsOn: { name: string; condition: string | null; place: FilePlace }[];
  /** Names by which others in its group reach it, its own among them: services, aliases, host names. */
  reachedAs: string[];
}

export interface VariableLine {
  place: FilePlace;
  /** `- NAME=value`, or `NAME: value`. */
  form: 'item' | 'pair';
}

export interface PlacedValue<T> {
  value: T;
  place: FilePlace;
}

export interface Port {
  /** Port inside; null where it is unknown. */
  inside: number;
  /** On its host; null: not published. */
  outside: number | null;
  /** The engine chooses the host's port. `text` is the entry as written, and `variable` is empty there. */
  random?: { text: string | null; variable: string | null };
  /** Host address it is published on; null: all. */
  address: string | null;
  place: FilePlace;
}

export interface Mount {
  kind: 'bind' | 'volume' | 'tmpfs' | 'config' | 'secret';
  /** Path (relative to the project's folder where it lies inside it) or name; null for an anonymous volume. */
  source: string | null;
  target: string;
  readOnly: boolean;
  /** A claim of a pod whose owner nothing sets: no `fsGroup`, and no init container mounts it. */
  hasNoOwner?: true;
  place: FilePlace;
}

/** Variables that one place gives a program. */
export interface VariableLayer {
  origin: VariableOrigin;
  variables: Variable[];
  /** The file isn't here, or its path isn't known: it may set any variable. */
  isUnread?: true;
}

/** One variable with its value. */
export interface Variable {
  /** As the file spells it. */
  name: string;
  /**
   * The value that the program sees, by the format's own rules. Null if it is set, but its value is elsewhere (a secret
   * store, another repository).
   */
  value: string | null;
  place: FilePlace;
  /** Unset names that its value refers to. In their place, `value` has whatever the format leaves there. */
  unset?: string[];
  /** Parts of the value that come from other lines: the host of `redis://${CACHE_HOST}:6379`. */
  parts?: { name: string; value: string; place: FilePlace }[];
  /** The program reads another value than the file seems to say; `value` is what it reads. */
  altered?: AlteredValue;
  /** Where the value comes from when it is not at `place`: a Secret, a file. */
  from?: { what: string; place: FilePlace | null; name?: string; entry?: StoreEntry };
}

/** A key of a Secret or a ConfigMap, or of the kind of object that makes one. */
export interface StoreEntry {
  kind: string;
  name: string;
  key: string;
}

/** A program reads another value than the one that a person sees in the file. */
export interface AlteredValue {
  /** A clause without secrets: `dotenv ends the value at \`#\``. */
  why: string;
  /** How to write the value so that it is read as it is meant; null where the program has no way. */
  instead: string | null;
  /** Set if the value is a URL of which only the password differs. */
  part?: 'password';
}

/** A program with only the given fields. By default, it runs on a host. */
export const makeProgram = (
  known: Pick<Program, 'name' | 'format' | 'place' | 'group'> & Partial<Program>,
): Program => ({
  runs: 'host',
  variant: null,
  image: null,
  folder: null,
  dockerfile: null,
  command: null,
  layers: [],
  ports: [],
  networks: [],
  hostNetwork: true,
  mounts: [],
  healthCheck: null,
  restart: null,
  memoryLimitBytes: null,
  user: null,
  replicas: null,
  dependsOn: [],
  reachedAs: [],
  ...known,
});
