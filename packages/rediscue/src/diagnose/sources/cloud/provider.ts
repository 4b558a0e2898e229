import type { Answer } from './facts/index.ts';
import type { HostedLog } from './hosted-log.ts';

/**
 * The scope to inspect, from `cloud` in rediscue.yaml. Missing values come from the settings of the provider's client.
 */
export interface Scope {
  /** For Google or Railway. */
  project?: string | undefined;
  region?: string | undefined;
  /** A profile of `~/.aws/config`. */
  profile?: string | undefined;
  /** The services that run the app, if its addresses don't identify them: `api`, or at AWS `cluster/api`. */
  services?: readonly string[] | undefined;
  /** For Azure. */
  subscription?: string | undefined;
  /** A resource group of Azure. */
  group?: string | undefined;
  /** For a Railway project. */
  environment?: string | undefined;
}

/** The context for querying a provider with this machine's credentials. */
export interface CloudContext {
  environment: Readonly<Record<string, string | undefined>>;
  scope: Scope;
  /** The app's folder: some clients remember what belongs to it. */
  folder: string;
  /** Hosts of the app's Redis: their names may reveal the region. */
  hosts: readonly string[];
  /** Aborts all queries. Results reported until then still count. */
  signal: AbortSignal;
}

/** Takes answers as they come. */
export interface Listener {
  report(answer: Answer): void;
  /** Something that could not be asked. `why` is a clause that says what to do: `you aren't logged in: run …`. */
  miss(what: string, why: string): void;
  /** Without it, no log is read. */
  log?(log: HostedLog): void;
}

/** A hosting or cloud provider, with the login that its own command line client uses. */
export interface Cloud {
  /** `Google Cloud` */
  readonly title: string;
  /** Asks for everything that concerns Redis. It only reads, and never throws: `miss` takes what fails. */
  lookUp(context: CloudContext, listener: Listener): Promise<void>;
  /** Services whose variables can be set, for providers that run apps. */
  readonly services?: HostedServices;
}

/** A service as it is set now. Its variables hold secrets: none may appear in a text, a plan or a report. */
export interface HostedService {
  name: string;
  /** Changes with every deployment. */
  revision: string;
  state: 'running' | 'deploying' | 'failed' | 'stopped' | 'unknown';
  /** Null: the value can't be brought back, because it is a secret of the store, or differs between containers. */
  variables: ReadonlyMap<string, string | null>;
  /** False: it starts without its data after each deployment. */
  keepsData?: false;
}

/** Each call throws `CallFailed`, whose message says what to do. */
export interface HostedServices {
  /** Null: no service has this name. */
  read(name: string, context: CloudContext): Promise<HostedService | null>;
  /** Sets variables (null removes one), and deploys what makes them effective. Does not wait for it. */
  setVariables(name: string, changes: ReadonlyMap<string, string | null>, context: CloudContext): Promise<void>;
  /** Starts all instances again with the same settings. Does not wait for it. */
  restart(name: string, context: CloudContext): Promise<void>;
}
