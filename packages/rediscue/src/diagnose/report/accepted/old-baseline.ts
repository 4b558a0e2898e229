import type { Finding } from '../contract.ts';

/** A finding in a baseline of schema 1. */
export interface OldEntry {
  code: string;
  file?: string | null;
  summary: string;
}

/**
 * Each entry accepts one finding with its code and file, also if its sentence has changed since. If several fit, it
 * takes the one with the most words in common.
 */
export function matchOldEntries(entries: readonly OldEntry[], findings: readonly Finding[]): ReadonlySet<string> {
  const pairs = entries.flatMap((entry) => {
    const words = wordsOf(entry.summary);
    return findings
      .filter(({ code, where }) => code === entry.code && (where[0]?.file ?? null) === (entry.file ?? null))
      .map(({ key, summary }) => ({ entry, key, likeness: likenessOf(words, wordsOf(summary)) }));
  });
  const used = new Set<OldEntry>();
  const accepted = new Set<string>();
  for (const { entry, key } of pairs.toSorted((one, other) => other.likeness - one.likeness)) {
    if (used.has(entry) || accepted.has(key)) continue;
    used.add(entry);
    accepted.add(key);
  }
  return accepted;
}

/** Without the numbers of lines. */
const wordsOf = (summary: string): ReadonlySet<string> =>
  new Set(summary.replace(/:\d+\b|\bline \d+\b/g, '').match(/[\w./-]*\w/g));

/** The share of all words that both have. */
function likenessOf(some: ReadonlySet<string>, others: ReadonlySet<string>): number {
  const shared = [...some].filter((word) => others.has(word)).length;
  return shared / Math.max(1, some.size + others.size - shared);
}
