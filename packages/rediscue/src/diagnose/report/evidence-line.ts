import type { ProbeName } from '../../facts/index.ts';
import type { Evidence } from './contract.ts';
import { connection } from './evidence/connection.ts';
import { environment } from './evidence/environment.ts';
import { server } from './evidence/server.ts';
import type { Describers } from './evidence/words.ts';

/** A new probe does not compile without its words. */
const describers: Describers = { ...connection, ...server, ...environment };

/** A fact in a few words with its numbers, those that matter to `code` first; null if there is nothing to say. */
export function evidenceLine({ probe, data }: Evidence, code = ''): string | null {
  const say = describers[probe as ProbeName] as ((data: unknown, family: string) => string | null) | undefined;
  if (say === undefined) return null;
  try {
    return say(data, code.slice(0, Math.max(0, code.indexOf('/')))) || null;
  } catch (error) {
    // A report of another version may hold other data: then the fact is cited by its name alone.
    if (error instanceof TypeError) return null;
    throw error;
  }
}
