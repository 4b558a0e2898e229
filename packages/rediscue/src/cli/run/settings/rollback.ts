import { clean } from '../../../common/text/layout.ts';
import { meantAgain, survey } from '../../../run/commands/survey.ts';
import { runErrors } from '../../../run/errors.ts';
import { config } from '../../../run/library/config.ts';
import { readRuns, runsOf } from '../../../run/records.ts';
import type { Call, Outcome, World } from '../../command.ts';
import type { undoOptions } from '../../commands/run/options.ts';
import { recordOf, runUndo } from '../continue.ts';

/** `run undo` for changes of settings, and then a check of Redis. */
export async function runConfigRollback(call: Call<typeof undoOptions>, world: World): Promise<Outcome> {
  const {
    arguments: [named],
    options,
  } = call;
  const runs = runsOf(world.folder);
  const changes = readRuns(runs).filter(({ runbook }) => runbook === config.name);
  const record =
    named === undefined
      ? changes.find(({ outcome, isRefused }) => outcome !== 'undone' || isRefused)
      : recordOf(named, runs);
  if (record === undefined) throw runErrors.nothingToDo({ id: 'this project', why: 'has no change to set back' });
  const outcome = await runUndo({ ...call, arguments: [record.id] }, world);
  const isUndone = recordOf(record.id, runs).outcome === 'undone';
  if (outcome.status !== 0 || !isUndone || options.json) return outcome;
  const { causes } = await survey(meantAgain(options.target, record.named), world);
  const broken = causes.filter(({ isCritical, target }) => isCritical && [null, record.target].includes(target));
  if (broken.length === 0) return { status: 0, stdout: `${outcome.stdout}  Redis is working.\n` };
  const lines = broken.map(({ summary }) => `  ${clean(summary)}\n`);
  return { status: 1, stdout: `${outcome.stdout}But this is wrong now:\n${lines.join('')}` };
}
