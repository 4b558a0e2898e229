/** One container, independent of what runs it. Formats turn it into a compose service, a pod, and so on. */
export interface Container {
  /** Also its host name for the other containers. */
  name: string;
  /** With its version. */
  image: string;
  /** Replaces the image's entry point. */
  entrypoint?: readonly string[];
  /** Arguments of the entry point. Never a password, because everybody on the machine can read them. */
  command?: readonly string[];
  /** Never a password. */
  environment?: Readonly<Record<string, string>>;
  ports: readonly Port[];
  /**
   * A fixed address in the network of the containers. Servers and Sentinels know each other by address, because a
   * Sentinel stops working while it waits for a name server, which may take long for the name of a stopped container.
   */
  address?: string;
  /** It has no fixed address itself, and must know those of the others, even while they are stopped. */
  needsAddresses?: true;
  /** Mounted read-only. `source` is the path of a rendered file or folder, relative to the output folder. */
  files: readonly { source: string; target: string }[];
  /** Passwords, by the name of their file in `secrets/`. The container reads them in `/run/secrets/`. */
  secrets?: readonly string[];
  /** Folders of the machine itself, mounted read-only. */
  machineFolders?: readonly { source: string; target: string }[];
  /** Data that stays when the container is replaced. */
  volumes: readonly { name: string; target: string; sizeBytes?: number }[];
  /** Writable folders in memory. The rest of the container is read-only. */
  scratch?: readonly string[];
  memoryBytes: number;
  /** `uid:gid`. Default: the user of the image, which must not be root. */
  user?: string;
  health?: Health;
  /** How long it may take to stop, if 10 seconds are not enough. */
  stopSeconds?: number;
  /** Containers that must start first. Those with a health check must be healthy. */
  dependsOn?: readonly string[];
}

interface Port {
  /** The port where the container listens. */
  port: number;
  /** The port on the machine's loopback address. Without it only other containers can connect. */
  published?: number;
}

/** A program that exits with 0 when the container is healthy. */
export interface Health {
  command: readonly string[];
  /** How long it may fail after a start. Default: 30. */
  startSeconds?: number;
}
