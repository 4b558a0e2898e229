import type { Fault } from '../faults/fault.ts';

/** A fault of a whole process, such as that of a worker, belongs to no client that `health` gets. */
export const wholeProcess = {};

const faults = new WeakMap<object, Map<string, Fault>>();

/**
 * Reports that a library lacks something that this package needs: with a warning, and in `health`. The application
 * keeps running.
 */
export function reportUnsupported(owner: object, lack: string, consequence: string): void {
  const cause = `@rediscue/client does not fully support ${lack}, so ${consequence}.`;
  const fault: Fault = {
    code: 'client/unsupported',
    step: 'ping',
    meaning: 'settings',
    cause,
    publicCause: cause,
    fix: "Use a client and a version from Rediscue's docs/client-versions.md, or update @rediscue/client.",
  };
  const known = faults.get(owner) ?? new Map();
  faults.set(owner, known);
  if (known.has(fault.cause)) return;
  known.set(fault.cause, fault);
  process.emitWarning(`${fault.cause} ${fault.fix}`, { type: 'RediscueWarning', code: fault.code });
}

/** The faults that were reported for this client and for the process. */
export function unsupportedParts(client: object): Fault[] {
  return [client, wholeProcess].flatMap((owner) => [...(faults.get(owner)?.values() ?? [])]);
}

/** The names among these that are no methods of `object`, as a text for people. Empty if it has all. */
export const missingMethods = (object: unknown, names: readonly string[]): string =>
  names
    .filter((name) => typeof (object as Record<string, unknown> | undefined)?.[name] !== 'function')
    .map((name) => `\`${name}\``)
    .join(', ');
