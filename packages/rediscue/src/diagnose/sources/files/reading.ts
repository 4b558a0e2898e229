import type { DeclaredObject, FilePlace } from '../../../facts/index.ts';
import type { SyntaxName } from './dotenv/syntax.ts';
import type { Program, Variable } from './program.ts';
import type { Renderer } from './renderer.ts';
import type { Use } from './use.ts';

export type * from './program.ts';
export type * from './use.ts';
export type { DeclaredObject };

/**
 * The one shape of all readers: a reader knows one format, says by a path's name whether a file may be its own, and
 * returns what those files declare, with their places. Values may be secrets: a reading lives in memory only.
 */
export interface Reader {
  /** The format's name, as reports show it: `compose`, `dotenv`, `python`. */
  id: string;
  /** By the name alone; nothing is opened. */
  detect(path: string): boolean;
  /**
   * Reads all files that `detect` took, in one call. It joins related files (a compose file and its override, a
   * ConfigMap and its workload), and keeps others apart (two compose projects, test and staging). It never throws
   * because of a file's content: unreadable parts go into `problems`, and the rest counts.
   */
  read(paths: readonly string[], files: Files): Declarations;
  /** The project as it is once its templates of this format are filled in; null where it has none. */
  fill?(files: Files): FilledTemplates | readonly FilledTemplates[] | null;
  /** For files of an application's settings: all that one of them says, whatever it is about. */
  entries?(path: string, files: Files): readonly Entry[];
}

/** Files with texts that are made from templates. */
export interface FilledTemplates {
  files: Files;
  /** The original place for a place in such a text. */
  placeOf(place: FilePlace): FilePlace;
  /** Programs that run with these files are only examples. */
  variant?: string;
  /** Only what leads to a server of the project counts. */
  isGuess?: true;
  /** Templates that could not be filled in. */
  problems?: ReadingProblem[];
}

/** One value of a file of settings, with the names of the tables that it is in. */
export interface Entry {
  path: readonly string[];
  text: string;
  place: FilePlace;
}

/**
 * The project's files: the narrow door of all readers. Paths are relative to the project's folder, with `/`, never
 * outside it.
 */
export interface Files {
  /**
   * All files of the project that are read, sorted: without `.git`, `node_modules`, build outputs and ignored files.
   */
  readonly paths: readonly string[];
  /**
   * The text of a file (at most 1 MiB) without its byte order mark; null if it is missing or unreadable. It is cached.
   */
  text(path: string): string | null;
  /** The same of a lock file, which may have 16 MiB. Without it, `text` has lock files of any size. */
  lockText?(path: string): string | null;
  /** The file as it is saved, for formats whose programs don't read every encoding. */
  bytes(path: string): Buffer | null;
  /** The kind of entry at a path, which may have `..` or be absolute; null if there is none. */
  kind(path: string): 'file' | 'folder' | 'empty-folder' | null;
  /** Name of the project's folder: compose names a project after it. */
  readonly name: string;
  /** Its absolute path: what a variable such as `REDIS_PASSWORD_FILE` names may lie there. */
  readonly root: string;
  /**
   * Variables of the process that would run the format's own tool, for interpolation: `docker compose up` sees the
   * shell's.
   */
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** Runs Helm and kustomize. */
  readonly renderer: Renderer;
  /** The compose files and env files that a folder's running Redis was started from, by that folder. */
  started?: ReadonlyMap<string, { paths: string[]; envFiles: string[] }>;
  /** The value under these keys in the application's settings files; null if they have none, or disagree. */
  setting?(keys: readonly string[]): Entry | null;
}

/** What the files of one format declare. */
export interface Declarations {
  /** The programs that they start, or would have started. */
  programs?: Program[];
  /** Variables for whatever runs in a folder: env files. */
  variables?: FolderVariables[];
  /** The places where code or a framework's settings read connection settings. */
  uses?: Use[];
  /** Names that are used and declared nowhere. */
  dangling?: DanglingReference[];
  /** Services, secrets, jobs of pipelines, … : things that only some causes look at. They hold no secrets. */
  objects?: DeclaredObject[];
  /** Profiles of Spring's applications. */
  profiles?: Profile[];
  /** ConfigMaps of Kubernetes with a configuration of Redis, or a script that starts it. */
  configMaps?: ConfigMap[];
  /** The variables that Kubernetes gives pods for the Services around them. */
  serviceLinks?: ServiceLinks[];
  /** Further files without which an application doesn't start, such as those that choose a framework's drivers. */
  files?: string[];
  problems: ReadingProblem[];
}

/** A file, or a part of it, that could not be read. The rest counts all the same. */
export interface ReadingProblem {
  place: FilePlace;
  /** A clause without secrets: what is wrong, and what would be right where that is known. */
  why: string;
  /** The file, or the rest of it, was left out, because it is too long or too deep. */
  isLeftOut?: true;
  /** All of the file was read, but it doesn't show what is left out. */
  isRead?: true;
  /**
   * Only the address of a client is not known: that matters where nothing else in the project can be that address.
   * `given`: it may come from elsewhere in the project, in a way that was not followed.
   */
  client?: 'given' | 'found';
  /** The file's own program also refuses it. If absent, only Rediscue couldn't read the file. */
  refusal?: Refusal;
}

/** The program that reads a file, and its purpose. */
export interface FileUser {
  /** The program's usual name: `Docker Compose`, `the application`. */
  by: string;
  /** `YAML`, `JSON`, `TOML`, … */
  format: string;
  /** An application or a server is started from the file. */
  starts: boolean;
  /** The one environment that the file is for; null for all. */
  variant: string | null;
}

/** Why a program does not accept its file. */
export interface Refusal extends FileUser {
  fault: SyntaxFault;
  /** For an unknown name: the one that is nearest. */
  meant?: string;
}

/** Faults of a file, in any format. Causes turn them into sentences. */
export type SyntaxFault =
  | 'alias'
  | 'bad-check'
  | 'bad-port'
  | 'bad-size'
  | 'bad-volume'
  | 'byte-order-mark'
  | 'comment'
  | 'escape'
  | 'indentation'
  | 'interpolation'
  | 'merge-conflict'
  | 'missing-character'
  | 'missing-comma'
  | 'no-assignment'
  | 'no-colon'
  | 'not-utf-8'
  | 'pair-in-list'
  | 'repeated-key'
  | 'second-colon'
  | 'single-value'
  | 'tab'
  | 'trailing-comma'
  | 'unclosed'
  | 'unquoted-variable'
  | 'unexpected'
  | 'unknown-name'
  | 'unquoted'
  | 'utf-16';

/** Variables of a file that is read by whatever runs in its folder. */
export interface FolderVariables {
  /** The file. */
  file: string;
  /** Folder that it is for, `.` for the project's. */
  folder: string;
  /**
   * `test`, `staging`, `production`, … of `.env.staging`; `local` of `.env.local`; null for `.env`. Templates and
   * examples are not given at all.
   */
  variant: string | null;
  /** The program that reads the env files of this folder. */
  readBy: EnvProgram;
  variables: Variable[];
}

/** `.env`, `.env.local`, `.env.<mode>` and `.env.<mode>.local`. */
export type EnvFileKind = 'base' | 'local' | 'mode' | 'mode-local';

/** A framework or library that reads the env files of its folder. */
export interface EnvProgram {
  /** Its usual name. */
  name: string;
  syntax: SyntaxName;
  /** The files that it reads, the stronger first. */
  order: readonly EnvFileKind[];
  /** Only the first of these files is read. */
  onlyFirst?: boolean;
  /** The modes whose files it loads together with `.env` and `.env.local`. Only for loaders that were tried out. */
  cascade?: 'any' | readonly string[];
  /** The variable that names the mode, and the mode without it. */
  mode?: { variable?: string; usual: string };
}

export interface DanglingReference {
  kind:
    | 'network'
    | 'volume'
    | 'secret'
    | 'config'
    | 'service'
    | 'mount-source'
    | 'env-file'
    | 'script'
    | 'config-map'
    | 'extends';
  name: string;
  /** The program or object that refers to it. */
  by: string;
  place: FilePlace;
}

/**
 * The uses of one profile of an application. Those of a profile that no file activates appear nowhere else, so that
 * staging's address is never taken as the common one.
 */
export interface Profile {
  /** A name, names with commas or an expression such as `!prod`; null for what counts in all profiles. */
  profile: string | null;
  uses: Use[];
}

export interface ConfigMap {
  name: string;
  variant: string | null;
  /** These may contain secrets. */
  texts: ConfigText[];
}

export interface ConfigText {
  key: string;
  text: string;
  /** The place of its first line; with `isLineByLine`, each further line is one line below. */
  place: FilePlace;
  isLineByLine: boolean;
}

/**
 * Variables that Kubernetes puts into every pod of a Service's namespace unless `enableServiceLinks` is false: for a
 * Service `redis`, `REDIS_PORT` becomes `tcp://10.0.0.1:6379`. They are weaker than `env` and `envFrom` and stronger
 * than the image's ENV. They are no layer of a program: nearly every pod has them, and they only matter where code
 * reads one of these names and nothing else sets it.
 */
export interface ServiceLinks {
  service: string;
  /** The group whose programs get them. */
  group: string;
  /** Programs of the group that refuse them. */
  without: string[];
  /** With the cluster's address of the Service, or `10.0.0.1` in its place where the files do not say it. */
  variables: Variable[];
}
