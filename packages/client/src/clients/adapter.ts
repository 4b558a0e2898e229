import type { TcpSocketConnectOpts } from 'node:net';
import type { ConnectionOptions } from 'node:tls';
import type { Slot } from './slot.ts';

export type Words = readonly (string | Buffer)[];

export const isScript = ([name]: Words): boolean => /^(eval|evalsha|fcall)(_ro)?$/i.test(String(name));

export interface ServerAddress {
  host: string;
  port: number;
  /** A Unix socket, instead of host and port. */
  path?: string;
}

export const isSame = (one: ServerAddress, other: ServerAddress): boolean =>
  one.host === other.host && one.port === other.port;

export interface Credentials {
  username?: string;
  password?: string;
}

/** How to connect and log in to a server. */
export interface Access {
  tls: ConnectionOptions | null;
  /** Options such as `family`. */
  network: Partial<TcpSocketConnectOpts>;
  credentials(): Promise<Credentials>;
}

/** The servers of a client, from its own options. The credentials are only for these servers. */
export interface ConnectionSettings extends Access {
  kind: 'server' | 'sentinel' | 'cluster';
  /** One server, or the Sentinels or cluster nodes to ask first. None if the client hides its settings. */
  servers: readonly ServerAddress[];
  /** With Sentinel: the name of the primary. */
  primaryName?: string;
  database: number;
  /** How to log in to one of `servers`: each Sentinel or root node may have its own credentials. */
  entry(server: ServerAddress): Access;
  /** How to log in to a node that a cluster names, if that depends on the node. */
  named?(server: ServerAddress): Access;
  /** For one shard of a cluster: whether a key belongs to it. */
  hasKey?(key: string): boolean;
  /** The address that this client uses for one that a Sentinel or a cluster node names. */
  mapped(address: ServerAddress): ServerAddress;
}

const noAccess: Access = { tls: null, network: {}, credentials: async () => ({}) };

/** For a client that hides its settings. A guess such as localhost would lead to another server. */
export const unknownSettings = (kind: ConnectionSettings['kind']): ConnectionSettings => ({
  ...noAccess,
  kind,
  servers: [],
  database: 0,
  entry: () => noAccess,
  mapped: (address) => address,
});

/** Runs around each command. It may refuse one, or change the error. */
export type AroundCommand = (words: Words, send: () => Promise<unknown>, slot?: Slot) => Promise<unknown>;

/** The interface that this package needs from a client library. */
export interface ClientAdapter {
  readonly library: 'node-redis' | 'ioredis';
  readonly settings: ConnectionSettings;
  readonly isReady: boolean;
  /** False before `connect`, and after the application or its reconnect strategy has closed the client. */
  readonly isOpen: boolean;
  /** Grows whenever the client loses a connection and may send its unanswered commands again by itself. */
  readonly resends: number;
  /** Starts to connect unless the application has done so. Later errors go to the listeners of `onError`. */
  connect(): void;
  /** Closes the connection and opens a new one: the address may lead to another server now. */
  reconnect(): void;
  /** With `asBytes`, the strings of the reply are buffers. */
  send(words: Words, asBytes?: boolean): Promise<unknown>;
  around(run: AroundCommand): void;
  /** Without a listener, an error of the connection ends the process. */
  onError(listener: (error: Error) => void): void;
}
