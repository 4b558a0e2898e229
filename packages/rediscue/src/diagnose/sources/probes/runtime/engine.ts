import type { ContainerOrigin } from '../../../../redis/target/compose-origin.ts';
import type { InspectedContainer } from './inspect.ts';
import type { EngineAddress } from './sockets.ts';

/** An engine that answered, and its containers. */
export interface Engine {
  address: EngineAddress;
  /** `docker` or `podman`. */
  runtime: string;
  listed: readonly ListedContainer[];
  /** All callers get the same answer, until one asks for a fresh one. */
  inspect(id: string, signal: AbortSignal, options?: { isFresh: boolean }): Promise<InspectedContainer | null>;
}

export interface ListedContainer {
  id: string;
  names: string[];
  image: string;
  command: string;
  state: string;
  createdMs?: number;
  /** Such as `Exited (1) 2 minutes ago`. */
  status?: string;
  /** The compose service that it was created for. */
  service: string | null;
  /** How compose was called for it. Absent for a container of `compose run`. */
  call?: { origin: ContainerOrigin; files: string[]; envFiles: string[] };
  /** Host ports and addresses in the engine's list. A stopped container has none there. */
  hostPorts: number[];
  addresses: string[];
  /** The sources of its writable bind mounts. */
  writesTo?: string[];
  /** The sources of all its bind mounts. */
  readsFrom?: string[];
}

export interface Engines {
  engines: Engine[];
  /** Why existing engines could not be used. */
  failed: { address: string; why: string }[];
}

/** A container, by its ID, and the engine that has it. */
export interface ContainerAt {
  address: EngineAddress;
  id: string;
}
