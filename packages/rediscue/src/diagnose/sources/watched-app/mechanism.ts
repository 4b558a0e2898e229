import { join } from 'node:path';
import type { Call } from './calls.ts';
import type { HookEvent } from './events.ts';

/** A hook is a plain file in this folder. The build copies it into `dist/`. */
export const hooksFolder = join(import.meta.dirname, 'hooks');

/** How the app will be started. */
export interface Launch {
  command: readonly string[];
  /** It already has the variables of `events.ts`. */
  environment: Readonly<Record<string, string | undefined>>;
  /** A variable that would load a hook is left to the app's env file, or a script replaces it. */
  lacksHook?: boolean;
}

export interface MechanismContext {
  /** The real path of the project's folder. */
  project: string;
  /** The folder in which the app starts. */
  cwd: string;
  calls: readonly Call[];
  /** The variables that must not be set, because that would hide the app's own value. */
  unset: readonly string[];
  /** A private folder with a short path without spaces, for links and named pipes. It is removed afterwards. */
  folder: string;
  /** For a mechanism that runs inside Rediscue: the same as a hook's connection to the socket. Send `hello` first. */
  openSource(): { send(event: HookEvent): void; close(): void };
}

interface PreparedLaunch extends Partial<Launch> {
  /** Called when the app has exited, to read what is left and close. It must not wait for long. */
  finish?(): Promise<void>;
}

/**
 * A way to see what an app does. It returns the whole environment with its additions, or the command wrapped in
 * another one, or null if it doesn't apply. Each one gets the result of those before it.
 */
export type Mechanism = (
  launch: Launch,
  context: MechanismContext,
) => PreparedLaunch | null | Promise<PreparedLaunch | null>;
