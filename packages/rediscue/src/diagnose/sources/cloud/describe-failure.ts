import { CallFailed } from './call.ts';

/** Why a provider did not answer, as a clause that says what to do. `toLogIn`: `run …`. */
export function describeFailure(error: unknown, toLogIn: string): string {
  if (!(error instanceof CallFailed)) return error instanceof Error ? error.message : String(error);
  if (error.status === 401) return `it refuses your login, which may have expired: ${toLogIn}`;
  if (error.status === 403) return `your login may not read this (${error.message})`;
  if (error.status === 429) return 'it gets too many requests: try again in a minute';
  return error.message;
}
