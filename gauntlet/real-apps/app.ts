/**
 * A small shop on real software. It listens on port 3000, and finds Redis by REDIS_URL.
 * `/cache?item=tea` writes the item to the cache, and answers with what it reads back.
 */
export interface App {
  /** `npm` is all of npm/package-lock.json. Otherwise, packages of Debian 12 with their upstream versions. */
  packages: 'npm' | Record<string, string>;
  files: Record<string, string>;
  /** Runs once, without a network. */
  build?: [string, ...string[]];
  command: [string, ...string[]];
  env?: Record<string, string>;
  urlIn: '.env' | 'environment';
  /** `/order?item=tea` adds a job, and `/shipped` answers with the item that the worker handled last. */
  hasWorker: boolean;
}
