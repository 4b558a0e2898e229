import type {
  Answer,
  AskedProbe,
  CloudFact,
  FactData,
  Facts,
  ObjectKind,
  ObjectOf,
  ProbeName,
} from '../../../facts/index.ts';

/** A cause's view of one endpoint. Everything may be missing: `undefined` means unknown, never zero. */
export interface EndpointView {
  /** `host:port` or the path of a socket. */
  readonly subject: string;
  readonly target: TargetView;
  /** The application is configured to use this endpoint; another server didn't announce it. */
  readonly isEntry: boolean;
  /** Gathered data of a probe. */
  get<K extends ProbeName>(probe: K): FactData<K> | undefined;
  /** The value of a probe that asks the server, when it answered. */
  value<K extends AskedProbe>(probe: K): Answer<K> | undefined;
  /** An INFO field. */
  info(field: string): string | undefined;
  /** An INFO field as a number: undefined when absent or no number. */
  infoNumber(field: string): number | undefined;
  /** A live setting (CONFIG GET); secrets are never here. */
  config(name: string): string | undefined;
  /** A numeric live setting. */
  configNumber(name: string): number | undefined;
  /** Increase of an INFO counter per second over the window. */
  rate(counter: string): number | undefined;
  /** ISO time at which the facts were taken, in milliseconds since 1970. */
  readonly nowMs: number;
  /** Facts of the machine on which Rediscue runs. */
  readonly machine: {
    get<K extends ProbeName>(probe: K): FactData<K> | undefined;
    /** `linux`, `darwin`, `win32`; undefined in facts that don't say. */
    readonly platform?: string | undefined;
    readonly checkedFrom?: Facts['checkedFrom'];
  };
}

/**
 * Why a check from here says nothing about the application: the target's address exists only in a provider's network.
 */
export interface Outside {
  instance: CloudFact['instances'][number] | null;
  /** A service that has the address in its variables. */
  service: CloudFact['services'][number] | null;
  /** The instance could not be read. */
  isDenied: boolean;
}

/** A cause's view of one target: the declaration and every endpoint behind it. */
export interface TargetView {
  /** Its name in the report, without secrets. */
  readonly name: string;
  readonly declared: FactData<'target'> | undefined;
  readonly endpoints: readonly EndpointView[];
  /** The endpoints that the application is configured to use. */
  readonly entries: readonly EndpointView[];
  endpoint(subject: string): EndpointView | undefined;
  /** Declarations of the same use that this one overrides (`rivals`); checked only if this one can't be used. */
  readonly shadows: readonly TargetView[];
  /** The applications that the project's files connect to it; empty for a target that was named. */
  readonly consumers: readonly FactData<'consumers'>['consumers'][number][];
  /** Why a check from here says nothing about the application; its endpoints then show nothing. */
  readonly outside: Outside | null;
  readonly project: ProjectView;
  readonly nowMs: number;
  readonly machine: EndpointView['machine'];
}

/** A program that a file of the project starts. */
export interface ProgramView extends FactData<'program'> {
  /** `redis in docker-compose.yml`: the subject of its fact. */
  readonly subject: string;
  /** Targets that it is configured to use. */
  readonly targets: readonly TargetView[];
  /** Directives of a server, the last line of each that says something; undefined: not given. */
  setting(name: string): string | undefined;
}

/** All targets of one run, without shadows. */
export interface ProjectView {
  /** `files`: nothing was contacted, so that nothing can be said of what is live. */
  readonly look: 'live' | 'files';
  /** The budget ended before all probes did. */
  readonly isOutOfTime: boolean;
  readonly targets: readonly TargetView[];
  /** Declared targets that a watched app didn't use as they are written. Only whether they work is known. */
  readonly unused: readonly TargetView[];
  readonly programs: readonly ProgramView[];
  readonly dangling: readonly FactData<'dangling'>['names'][number][];
  /** Other things that files declare, of one kind. */
  objects<K extends ObjectKind>(kind: K): readonly ObjectOf<K>[];
  /** The providers' facts; all empty if none were given. */
  readonly cloud: CloudFact;
  readonly nowMs: number;
  readonly machine: EndpointView['machine'];
}
