import { appendFileSync } from 'node:fs';
import type { StackEvent } from '../contract.ts';

/** Appends a line. A full disk must not stop the supervisor. */
export function write(file: string, happening: Omit<StackEvent, 'at'>): void {
  try {
    appendFileSync(file, `${JSON.stringify({ at: new Date().toISOString(), ...happening })}\n`, { mode: 0o600 });
  } catch {
    // The action is done even if it cannot be recorded.
  }
}
