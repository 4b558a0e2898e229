import { isRediscueError } from '../../common/errors/errors.ts';
import { parseDuration } from '../../common/time/duration.ts';
import type { RunbookSettings } from '../../config/schema/index.ts';
import type { CauseCode } from '../../diagnose/judge/causes/catalogue.ts';
import { runErrors } from '../contract/errors.ts';
import { runProgramStep } from '../operations/run-program.ts';
import { type Plan, type Runbook, wrongValues } from '../plan/runbook.ts';

/** A runbook of rediscue.yaml. `others`: those that its steps may include. `circle`: how it includes itself. */
export const customRunbook = (
  name: string,
  settings: RunbookSettings,
  others: readonly Runbook[],
  circle: () => string | null = () => null,
): Runbook => ({
  name,
  what: settings.what,
  fits: (settings.fits ?? []) as CauseCode[],
  minutes: Math.max(1, Math.round(settings.steps.reduce((sum, step) => sum + secondsOf(step), 0) / 60)),
  owner: settings.owner,
  reviewed: settings.reviewed,
  parameters: {},
  ...(settings.steps.some((step) => 'runbook' in step && isForEveryNode(step.runbook, others)) && {
    isForEveryNode: true,
  }),
  plan: async (situation) => {
    const path = circle();
    if (path !== null)
      throw runErrors.badParameter({
        why: `${name} includes itself: ${path}`,
        right: 'Check your runbooks: rediscue run lint',
      });
    const parts: Plan[] = [];
    for (const step of settings.steps) {
      if ('run' in step) {
        parts.push({ title: '', operations: [commandStep(step)] });
        continue;
      }
      const included = others.find((runbook) => runbook.name === step.runbook);
      if (included === undefined) throw runErrors.unknownRunbook({ name: step.runbook, nearest: null });
      const { unknown, missing } = wrongValues(included, step.with ?? {});
      const [wrong] = [
        ...unknown.map((value) => `has no value named ${value}`),
        ...missing.map((value) => `needs a value for ${value}`),
      ];
      if (wrong !== undefined)
        throw runErrors.badParameter({
          why: `${included.name}, a step of ${name}, ${wrong}`,
          right: 'Check your runbooks: rediscue run lint',
        });
      try {
        const part = await included.plan({ ...situation, causes: situation.causesFor(included) }, step.with ?? {});
        parts.push({ ...part, included: [included.name, ...(part.included ?? [])] });
      } catch (error) {
        // All steps are planned now. After an earlier one, it may no longer be so.
        if (parts.length > 0 || !isRediscueError(error) || error.code !== runErrors.table.alreadySo.code) throw error;
        if (step === settings.steps.at(-1)) throw error;
      }
    }
    return {
      title: settings.what,
      operations: parts.flatMap(({ operations }) => operations),
      notes: parts.flatMap(({ notes = [] }) => notes),
      needsSudo: parts.some(({ needsSudo }) => needsSudo),
      loss: parts.find(({ loss }) => loss)?.loss,
      logins: parts.findLast(({ logins }) => logins)?.logins,
      caveats: parts.flatMap(({ caveats = [] }) => caveats),
      unsaved: parts.flatMap(({ unsaved = [] }) => unsaved),
      diff: parts.flatMap(({ diff = [] }) => diff),
      next: parts.flatMap(({ next = [] }) => next),
      included: parts.flatMap(({ included = [] }) => included),
    };
  },
});

const isForEveryNode = (name: string, others: readonly Runbook[]): boolean =>
  others.find((runbook) => runbook.name === name)?.isForEveryNode === true;

type Step = RunbookSettings['steps'][number];

const secondsOf = (step: Step): number => ('run' in step ? (parseDuration(step.takes ?? '1s') ?? 1000) / 1000 : 30);

function commandStep(step: Extract<Step, { run: string }>) {
  const shell = (line: string) => ['sh', '-c', line];
  return runProgramStep({
    title: step.title ?? step.run,
    program: shell(step.run),
    check: shell(step.check),
    undo: step.undo === undefined ? null : shell(step.undo),
    // Nobody knows what it does.
    effect: 'disruptive',
    seconds: secondsOf(step),
  });
}
