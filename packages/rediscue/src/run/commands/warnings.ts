import type { EndedRun, RunCallbacks } from './contract.ts';

/** Does the work of a plan that nobody may have read, so that its warnings aren't lost. */
export async function withWarnings<Ended extends EndedRun>(
  all: readonly string[],
  { onWarnings }: RunCallbacks,
  work: () => Promise<Ended>,
): Promise<Ended> {
  const warnings = [...new Set(all)];
  if (onWarnings === undefined || warnings.length === 0) return work();
  onWarnings(warnings);
  const ended = await work();
  return { ...ended, document: { ...ended.document, warnings } };
}
