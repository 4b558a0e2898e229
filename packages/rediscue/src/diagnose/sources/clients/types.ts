/** The meaning of a client's setting, written as the suffix of the equivalent variable. */
export type ClientSetting =
  | 'URL'
  | 'HOST'
  | 'PORT'
  | 'DB'
  | 'USERNAME'
  | 'PASSWORD'
  | 'TLS'
  | 'TLS_INSECURE'
  | 'SENTINELS'
  | 'SENTINEL_NAME'
  | 'SENTINEL_USERNAME'
  | 'SENTINEL_PASSWORD'
  | 'CLUSTER_NODES';

/**
 * What arguments mean, in their order: names of settings in lower case, or
 * - `-`: none of them
 * - `addr`, `uri`: an address that has no scheme, or needs one; `url`: either; for `uri` also a host and a port in a
 * list
 * - `endpoint`: a host, perhaps with a port and options, and no scheme
 * - `verify`, `skip_verify`: whether the certificate is checked; `tls_params`: a table with such settings
 * - `client`: a client, or a pool of them, that is made elsewhere
 * - `ignored`: the library doesn't read it, whatever its name says; behind it, what it reads instead, as code writes it
 * - `nested`: a table with settings of its own, a client or an address; `settings`: the same without an address
 * - `primary`: the name of a primary, where its Sentinels are given beside it
 * - `redis_url`: an address of any store; it counts where it speaks of Redis
 * - `port_host`: a port and a host, or an address
 * - `server`: an address or a host with its port, and behind it time-outs, a login, a database and a switch for TLS
 * - `login`: the same without an address
 * - `pair:sentinels`: a host and a port, which are one node of a list
 * - `all:cluster_nodes`: every argument from here on is one node
 * - a word that the language brings along, such as PHP's `dsn`
 */
export type Takes = string;

/** A client library, or a package that makes clients, and how code makes them. */
export interface ClientLibrary {
  /** Its name in reports. `*` means the package's name. */
  id: string;
  /** The first major version that it is like this; where the project's is older or unknown, a later row counts. */
  since?: number;
  /** `QUEUE`, `CACHE`, …; none for a plain client. */
  use?: string | null;
  /** The fallback if code names no server: variables that the library reads, in order, then an address. */
  alone?: { variable?: string; address: string };
  /** It logs in even with an empty password, which a server without one refuses. */
  sendsEmpty?: true;
  /** The packages that its names are imported from; left out where methods or drivers alone show it. */
  from?: RegExp;
  /** Functions and classes; `.name` is a method of anything, `*` is whatever else the package has. */
  calls?: Readonly<Record<string, Takes>>;
  /** The same by a part of the name, for packages that aren't listed. */
  like?: readonly (readonly [RegExp, Takes])[];
  /** Fields and setters of each type. */
  types?: Readonly<Record<string, Readonly<Record<string, Takes>>>>;
  /** Settings by name, in tables and as named arguments, in lower case. `inner`: a table, `socket`: a path. */
  options?: Readonly<Record<string, Takes>>;
  /** Settings of tables within the options, where the library reads others there than beside them. */
  nested?: Readonly<Record<string, Takes>>;
  /** An option that must name Redis: others are for something else. */
  marked?: string;
  /** Settings made by assignment: `Resque.redis = …`. Within the block of a call: `Sidekiq.configure_server.redis`. */
  given?: Readonly<Record<string, Takes>>;
  /** Settings that name a driver and then what that takes: `cache_store redis_cache_store`. */
  drivers?: Readonly<Record<string, Takes>>;
  /** Types that calls of another name make. */
  makes?: Readonly<Record<string, string>>;
}
