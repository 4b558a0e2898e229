import type { Context } from '../../common/context.ts';
import { loadConfig } from '../../config/load.ts';
import { runbooksOf } from '../all.ts';
import type { RunbooksDocument } from '../contract.ts';
import { type Listed, withFileFix } from '../file-fix.ts';

/** Every runbook of the project, without a diagnosis. */
export async function allRunbooks({ folder }: Context): Promise<RunbooksDocument> {
  return runbooksDocument(withFileFix(runbooksOf(await loadConfig(folder))));
}

export const runbooksDocument = (
  runbooks: readonly Listed[],
  fitting: readonly Listed[] = [],
  about: Pick<RunbooksDocument, 'problems' | 'targets'> = { problems: [], targets: [] },
): RunbooksDocument => ({
  schema: 1,
  ...about,
  runbooks: [...fitting.filter((each) => !runbooks.includes(each)), ...runbooks].map((runbook) => ({
    name: runbook.name,
    what: runbook.what,
    isFitting: fitting.includes(runbook),
    causes: [...runbook.fits],
    minutes: runbook.minutes,
    owner: runbook.owner,
    reviewed: runbook.reviewed,
    parameters: Object.entries(runbook.parameters).map(
      ([name, { what, example, isRequired = false, isServer = false }]) => ({
        name,
        what,
        example,
        isRequired,
        isServer,
      }),
    ),
  })),
});
