import { spawnSync } from 'node:child_process';
import { checkChange, type Result } from './check.ts';
import { controlOf, withControl } from './past/control.ts';
import { reduce } from './past/reduce.ts';
import { namesOf, type Trait } from './past/traits.ts';
import type { Trial } from './trial.ts';

export interface Checked extends Result {
  version: string | undefined;
  seconds: number;
  /** Names of traits: those that it had, those with which the set-up fails by itself, those that its failure needs. */
  traits?: string;
  leftOut?: string;
  needs?: string;
}

/** What became of a trial. It is plain data, because it may come from another host. */
export type Report = Checked | { notRun: string };

// ioredis warns at each connection that has a password which the server doesn't need.
console.warn = () => undefined;

export const versionOf = (binary: string): string | undefined =>
  /^(\w+).* v=(\S+)/
    .exec(String(spawnSync(binary, ['--version']).stdout))
    ?.slice(1)
    .join(' ');

export async function reportOf(drawn: Trial, reduces: boolean): Promise<Report> {
  const since = performance.now();
  try {
    const trial = drawn.traits ? await withControl(drawn) : drawn;
    const { traits, binary } = trial;
    const result = await checkChange(trial);
    const leftOut = drawn.traits?.filter((trait) => !traits?.includes(trait)) ?? [];
    return {
      ...result,
      version: versionOf(binary),
      seconds: Math.round((performance.now() - since) / 1000),
      ...(traits && { traits: namesOf(traits) }),
      ...(leftOut.length > 0 && { leftOut: namesOf(leftOut) }),
      ...(traits && reduces && result.problems.length > 0 && { needs: namesOf(await neededTraits(trial, result)) }),
    };
  } catch (error) {
    return { notRun: `the set-up failed: ${String(error)}` };
  }
}

/** The traits that its verdict and its first problem need. */
function neededTraits(trial: Trial, { verdict, problems }: Result): Promise<readonly Trait[]> {
  const kindOf = (problem = '') => problem.replace(/(, such as| on port| \().*/s, '').replaceAll(/\d+/g, '');
  return reduce(trial.traits ?? [], async (fewer) => {
    const control = await controlOf({ ...trial, traits: fewer }).catch(() => null);
    const result = control && (await checkChange({ ...trial, traits: fewer, control }).catch(() => null));
    return result?.verdict === verdict && result.problems.map(kindOf).includes(kindOf(problems[0]));
  });
}
