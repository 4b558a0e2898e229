import { isSourceCode } from '../../common/names/source-code.ts';
import { lowerOrdinaryWord } from '../../common/text/letter-case.ts';
import type { ProbeName } from '../../facts/index.ts';
import type { CauseCode } from './causes/catalogue.ts';
import { placeOf } from './causes/declared/places.ts';
import type { Basis, Finding, TargetView } from './causes/define.ts';

/** These say what is written in a file, and not what its code will do. */
const aboutContent = /^(?:security\/|config\/unparsable-file$)/;
/** Facts that are read from files. All others come from a server, a machine or a log. */
const fromFiles: ReadonlySet<ProbeName> = new Set(['target', 'rivals', 'consumers', 'program', 'dangling', 'objects']);

const probesOf = ({ evidence }: Finding): ProbeName[] =>
  evidence.map((cited) => (typeof cited === 'string' ? cited : cited.probe));

export const isOnlyRead = (finding: Finding): boolean => probesOf(finding).every((probe) => fromFiles.has(probe));

/** A finding is inferred if only files show it, and one of its places, or the address of its target, is source code. */
export function basisOf(code: CauseCode, finding: Finding, target?: TargetView): Basis {
  const { basis, where = [] } = finding;
  if (basis !== undefined) return basis;
  if (aboutContent.test(code) || !isOnlyRead(finding)) return 'seen';
  const address = target && probesOf(finding).includes('target') ? placeOf(target, 'host') : undefined;
  return [...where, address].some((place) => place && isSourceCode(place.file)) ? 'inferred' : 'seen';
}

/** The sentence of a finding as reports show it: what is inferred is worded as a guess. */
export const worded = (summary: string, basis: Basis): string =>
  basis === 'seen' ? summary : `It looks as if ${lowerOrdinaryWord(summary)}`;
