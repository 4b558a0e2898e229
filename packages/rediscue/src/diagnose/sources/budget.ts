/** The time of one diagnosis, which all stages share. */
export interface Budget {
  /** With the window in which a named process is followed. */
  totalMs: number;
  signal: AbortSignal;
  spentMs(): number;
  /** What the next step may take. */
  leftMs(): number;
}

/** Share of the budget that a step gets in any case: a server that is given no time looks as if it were down. */
const minShare = 0.5;

export function startBudget(
  { budgetMs, process: named }: { budgetMs: number; process?: { windowMs: number } },
  signal: AbortSignal,
): Budget {
  const started = performance.now();
  const totalMs = budgetMs + (named?.windowMs ?? 0);
  const spentMs = (): number => performance.now() - started;
  const leftMs = (): number => Math.min(budgetMs, Math.max(budgetMs * minShare, totalMs - spentMs()));
  return { totalMs, signal, spentMs, leftMs };
}
