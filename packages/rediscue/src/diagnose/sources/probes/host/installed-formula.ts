import { readdir } from 'node:fs/promises';
import { type Formula, formulaOfConf } from '../../../../common/os/homebrew.ts';

/** The formula whose service reads this file. Redis's own cask writes the same file, but has no service. */
export async function installedFormula(conf: string): Promise<Formula | null> {
  const formula = formulaOfConf(conf);
  if (formula === null) return null;
  const names = await readdir(`${formula.prefix}/opt`).catch((): string[] => []);
  if (names.includes(formula.name)) return formula;
  const name = names.findLast((each) => each.startsWith(`${formula.name}@`));
  return name === undefined ? null : { ...formula, name };
}
