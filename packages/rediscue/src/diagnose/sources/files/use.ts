import type { FilePlace } from '../../../facts/index.ts';
import type { AlteredValue } from './program.ts';

/** Code or a framework's settings that read what they connect to, with what they fall back to. */
export interface Use {
  /** Variable that is read; null: the value is fixed. */
  variable: string | null;
  /**
   * Its meaning, as the standard variable for it: `REDIS_URL`, `REDIS_QUEUE_URL`, `REDIS_CACHE_HOST`, `REDIS_PASSWORD`,
   * `REDIS_ENABLED`, ….
   */
  means: string;
  /** Value where the variable is not set, or the fixed one; null: none, the program fails or goes without. */
  fallback: string | null;
  /** The program falls back to something that the files don't show. */
  mayFallBack?: true;
  /** The port of a URL whose host has no default: without that variable, the URL names no server. */
  needsHost?: true;
  place: FilePlace;
  /**
   * Variables that the same expression asks before this one, in its order: `A_URL` for `REDIS_URL` in `A_URL ??
   * REDIS_URL`.
   */
  after?: readonly PreferredVariable[];
  /** An address that the client takes in one form alone: `host:port` without a scheme, or a URL with one. */
  form?: 'address' | 'url' | 'host';
  /** The library also connects to other kinds of servers, so only a value that leads to a Redis counts. */
  isOpen?: true | undefined;
  /** The fault in the form of a fixed address. */
  misfit?: Misfit;
  /** The place where code builds the address, if its form is wrong whatever the variables hold. */
  misfitAt?: FilePlace;
  /** The place where the client gets an empty password, which it sends. */
  emptyPassword?: FilePlace;
  /** The client sends any password that it is given, even an empty one. */
  sendsEmpty?: true;
  /** An address setting that the client is given, but doesn't read. */
  ignored?: IgnoredSetting;
  /**
   * The part that isn't written at its place. `name`: a variable that only the library reads; `address`: the library's
   * default.
   */
  implicit?: 'name' | 'address' | undefined;
  /** The fixed value, or the fallback, is read otherwise than it is written. */
  altered?: AlteredValue;
  /** The library that uses it, if the code shows: `bullmq`, `celery`, `ioredis`, `redis-py`, `spring`. */
  library: string | null;
  /**
   * The one environment in which it counts, where the reader knows: a section of a file. Where it is left out, the
   * file's path says it.
   */
  environment?: string | null;
  /** The settings file that this one overrides. */
  within?: string;
  /** Code takes the URL apart there, and gives the client none of these. */
  lost?: LostParts;
  /** That client is given more than files show, such as a password. */
  mayHoldMore?: true;
  /** Something that files don't show, such as a condition, may turn TLS on for that client. */
  mayUseTls?: true;
  isForCluster?: true;
  /** The client that is given it, by the identity of its place: others have an address and a password of their own. */
  client?: FilePlace;
  /** The clients that this one is handed, and whose connections it uses. */
  handed?: readonly FilePlace[];
}

interface LostParts {
  parts: ('username' | 'password' | 'tls')[];
  place: FilePlace;
}

/** Why a client doesn't take an address in the form that it has. */
export type Misfit = 'has-login' | 'has-scheme' | 'no-scheme' | 'no-port';

/** A setting that a library doesn't read, whatever its name says. */
export interface IgnoredSetting {
  name: string;
  place: FilePlace;
  /** The setting that the library reads instead, as code or settings write it. */
  instead?: string;
  /** The library with its release, where that matters. */
  by?: string;
  /** Variables whose values go nowhere else. */
  variables?: readonly string[];
  /** The exact change, in its file. */
  edits?: { line: number; find: string; replace: string }[];
}

/** A variable that code asks before another one. */
export interface PreferredVariable {
  variable: string;
  /** When the next one is asked: where this one is not set (`??`), or also where it is empty (`||`). */
  yields: Yields;
}

export type Yields = 'unset' | 'empty';
