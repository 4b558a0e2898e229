import type { RediscueError } from '../../common/errors/errors.ts';
import { isRoot, usesSudo } from '../../common/os/root.ts';
import { printable } from '../../common/text/printable.ts';
import { quoted } from '../../common/text/quoted.ts';
import { runErrors } from '../contract/errors.ts';
import type { PlannedLoss } from './runbook.ts';

/** Data that a server could start with. `use`: the value of that parameter which chooses it. */
interface DataSet {
  use: string;
  /** Where it is, its keys and its age. */
  words: string;
}

/** Throws `run/bad-parameter`. */
export function chosenData<Use extends string>(use: string | undefined, choices: readonly Use[]): Use | undefined {
  const chosen = choices.find((each) => each === use);
  if (use === undefined || chosen !== undefined) return chosen;
  throw runErrors.badParameter({
    why: `"${printable(use)}" is an invalid value for \`use\``,
    right: `It takes ${choices.join(' or ')}.`,
  });
}

function commandFor(runbook: string, given: Readonly<Record<string, string>>): string {
  const values = Object.entries(given).map(([name, value]) => `--set ${quoted(`${name}=${value}`)}`);
  return `${isRoot() && usesSudo() ? 'sudo ' : ''}rediscue run ${runbook} ${values.join(' ')}`;
}

/** The loss of a plan, unless the user's values accept it. */
export const lossUnlessAccepted = (
  what: string,
  runbook: string,
  given: Readonly<Record<string, string>>,
): PlannedLoss | undefined =>
  given['accept-data-loss'] === 'yes'
    ? undefined
    : { what, command: commandFor(runbook, { ...given, 'accept-data-loss': 'yes' }) };

/** Neither size nor age says which data is right. `given`: the user's other values, which each command repeats. */
export function choiceNeeded(
  runbook: string,
  server: string,
  sets: readonly DataSet[],
  given: Readonly<Record<string, string>> = {},
): RediscueError {
  const lines = sets.map(({ use, words }) => `Use ${words}: ${commandFor(runbook, { ...given, use })}`);
  return runErrors.notPossible({
    why: `${server} has two sets of data, and you have to choose one. The other one is kept`,
    instead: lines.join('\n'),
  });
}
