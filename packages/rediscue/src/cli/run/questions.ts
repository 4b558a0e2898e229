import { clean, wrap } from '../../common/text/layout.ts';
import { describe } from '../../run/bind.ts';
import { changingSteps } from '../../run/commands/continue.ts';
import type { RunQuestion } from '../../run/commands/contract.ts';
import { askToChange } from '../../run/consent.ts';
import type { RunRecord } from '../../run/records.ts';
import type { World } from '../command.ts';
import { changeText } from './acl/plan-text.ts';
import { agoText } from './history.ts';
import { planText } from './plan-text.ts';
import { settingsText } from './settings/plan-text.ts';

/** Puts the question of a run into words, and asks it on the terminal. */
export function askAbout(question: RunQuestion, world: World): Promise<boolean | null> {
  const terminal = world.stderr;
  switch (question.kind) {
    case 'steps':
      return askToChange(planText(question.plan, terminal), question.production, world);
    case 'settings':
      return askToChange(settingsText(question.plan, terminal), question.production, world);
    case 'rights':
      return askToChange(changeText(question.plan, terminal), question.production, world);
    case 'fix':
      return world.ask(`${planText(question.plan, terminal)}\n${question.plan.title}?`);
    case 'undo':
      return world.ask(undoQuestion(question.record, question.warnings, terminal.width));
    case 'resume':
      return world.ask(resumeQuestion(question.record));
  }
}

function undoQuestion(record: RunRecord, warnings: readonly string[], width: number): string {
  // The same is done on several servers.
  const groups = Map.groupBy(changingSteps(record).toReversed(), ({ title, undo }) =>
    clean(undo ?? `${title}: this can't be undone`),
  );
  const steps = [...groups].flatMap(([text, alike]) => {
    const start = `  ${alike.map(({ number }) => number).join(', ')}  `;
    return wrap(text, width - start.length, ' '.repeat(start.length), start);
  });
  const notes = warnings.flatMap((text) => ['', ...wrap(clean(text), width - 4, '    ', '  ! ')]);
  return `${clean(record.title)}, ${agoText(record)}.\n${[...steps, ...notes].join('\n')}\n\nUndo it now?`;
}

function resumeQuestion(record: RunRecord): string {
  const left = record.operations.flatMap((operation, index) => {
    const state = record.steps[index]?.state;
    return state === 'done' || state === 'unneeded' ? [] : [`  ${index + 1}  ${clean(describe(operation).title)}`];
  });
  return `${clean(record.title)}, ${agoText(record)}. These steps are left:\n${left.join('\n')}\n\nContinue?`;
}
