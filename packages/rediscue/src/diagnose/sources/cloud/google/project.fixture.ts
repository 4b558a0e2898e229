export type Document = Readonly<Record<string, unknown>>;

export interface Secret {
  /** The newest first. */
  versions: { state?: 'ENABLED' | 'DISABLED' | 'DESTROYED'; value?: string }[];
  /** Who may read it, by role. */
  bindings?: Document[];
}

/** What is in the project `shop`. */
export interface GoogleProject {
  instances?: Document[];
  clusters?: Document[];
  valkey?: Document[];
  /** As Knative has them. */
  services?: Document[];
  /** As the second API of Cloud Run has them. */
  revisions?: Document[];
  modern?: Document[];
  connectors?: Document[];
  /** Of Cloud Logging, the oldest first. */
  logEntries?: Document[];
  /** So many pages of a search in the log are empty. */
  emptyPages?: number;
  /** Virtual machines and internal load balancers. */
  machines?: Document[];
  balancers?: Document[];
  subnetworks?: Document[];
  firewalls?: Document[];
  secrets?: Record<string, Secret>;
  bindings?: Document[];
  /** An organization or folder. */
  parent?: Document;
  /** APIs that nobody has enabled, such as `redis.googleapis.com`. */
  disabled?: string[];
  /** Permissions that the account lacks. */
  denied?: string[];
  /** Regions that don't answer. */
  unreachable?: string[];
}

export const token = 'ya29.a0Test-4Hq8Zk2Wm6Rt';

export interface Behaviour {
  token?: string;
  /** What an application default login of a person holds, and the public key of a service account. */
  refreshToken?: string;
  serviceKey?: string;
  /** Of lists. */
  pageSize?: number;
  /** So many first calls are refused because of too many. */
  refuseFirst?: number;
  isSilent?: boolean;
}

export class Fault extends Error {
  readonly code: number;
  readonly status: string;
  readonly details: Document[];

  constructor(code: number, status: string, message: string, details: Document[] = []) {
    super(message);
    this.code = code;
    this.status = status;
    this.details = details;
  }
}

export interface Call {
  path: string;
  query: URLSearchParams;
  body: Document;
}

export interface Route {
  api: string;
  method: string;
  path: RegExp;
  permission: string;
  /** Names of the query that this method knows. */
  options?: readonly string[];
  answer(parts: readonly string[], call: Call): Document;
}
