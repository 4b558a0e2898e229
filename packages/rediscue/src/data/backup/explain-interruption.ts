import { backupErrors } from './errors.ts';

/** Runs work that takes back what it began when it is interrupted, and then says how it left things. */
export async function explainInterruption<T>(signal: AbortSignal, left: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (signal.aborted) throw backupErrors.interrupted({ left }, { cause: error });
    throw error;
  }
}
