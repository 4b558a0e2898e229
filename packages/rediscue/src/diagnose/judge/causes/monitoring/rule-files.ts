import type { ObjectOf } from '../../../../facts/index.ts';

/** A configuration loads the rules of a file, as far as paths show. */
export const loadsRules = ({ ruleFiles }: ObjectOf<'prometheus-config'>['data'], file: string): boolean =>
  ruleFiles.some(({ beside, named }) => beside.includes(file) || named.includes(file));
