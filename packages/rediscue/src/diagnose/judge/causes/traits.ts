import { type CauseCode, catalogue } from './catalogue.ts';
import { families, familyOf } from './families.ts';
import type { CauseRow } from './row.ts';

/** A cause's row, with what its family sets. A stored report may have a code that this version doesn't know. */
export const traitsOf = (code: string | null | undefined): Partial<CauseRow> =>
  code ? { ...families[familyOf(code as CauseCode)], ...catalogue[code as CauseCode] } : {};

export const isSerious = ({ severity }: { severity: string }): boolean =>
  severity === 'critical' || severity === 'error';
