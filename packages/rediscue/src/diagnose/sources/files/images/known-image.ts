/** How a published image takes its Redis, beyond what the names of its variables say by themselves. */
export interface KnownImage {
  /** Repositories, without `docker.io/`. */
  images: readonly string[];
  /** The package of npm that is the same program. */
  package?: string;
  /**
   * The only variables that it reads for its Redis. `A_{HOST,PORT}` means two. A variable's meaning follows from its
   * ending, or is written after `=`. Its use is written after `@`.
   */
  reads: string;
  /**
   * The addresses that it tries if nothing names a server, with `@` and the use for each further one: `localhost:6379
   * redis:6379@QUEUE`. Absent: nothing, or that depends on its other files.
   */
  without?: string;
  /** A folder with settings that beat `without`. If something is mounted there, `without` isn't known to count. */
  settingsIn?: string;
  /** It doesn't start if nothing names a server. */
  isNeeded?: true;
  /** It uses a Redis outside itself only if one of these variables or options has such a value. */
  only?: Readonly<Record<string, RegExp>>;
  /** First version with `only`: older ones always use a Redis. */
  onlySince?: string;
  /** It uses none if one of these has such a value. */
  off?: Readonly<Record<string, RegExp>>;
  /** First version that uses no Redis. */
  until?: string;
  /** The text `null` stands for no value. */
  isLaravel?: true;
  /** Variables beside a server `redis` without a password: with these it reaches the server, … */
  good: string;
  /** … and with these it doesn't. */
  bad: string;
  source: string;
}
