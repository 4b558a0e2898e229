import type { Basis, Cause, Finding, Severity } from './causes/define.ts';

/** A code with its evidence, as one cause reported it. */
export interface JudgedFinding {
  /** The same in every later report. */
  key: string;
  cause: Cause;
  severity: Severity;
  basis: Basis;
  target: string | null;
  /** Endpoints it is about: its own and those it names. */
  subjects: ReadonlySet<string>;
  isEntry: boolean;
  isLocal: boolean;
  /** Only files show it. */
  isRead: boolean;
  found: Finding;
  evidence: string[];
}

export const isOfWatchedApp = ({ found }: JudgedFinding): boolean => found.evidence.includes('observed');
