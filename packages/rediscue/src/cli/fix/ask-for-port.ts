import { clean } from '../../common/text/layout.ts';
import type { Report } from '../../diagnose/report/contract.ts';
import { observedIn } from '../../diagnose/report/text-watched.ts';
import { otherPort } from '../../run/fix/other-port.ts';
import { filesOf } from '../../run/fix/question.ts';
import { tryOut, undoText } from '../../run/fix/try-out.ts';
import type { World } from '../command.ts';
import { sentences } from '../sentences.ts';
import type { FixOptions } from './options.ts';

interface Answered {
  /** The report that holds after the answer. */
  report: Report;
  text: string;
  kept: string[];
}

/** Asks for another port. `--yes` doesn't answer this. Null if there is no question, no terminal, or the answer is no. */
export async function askForPort(
  report: Report,
  folder: string,
  options: FixOptions,
  world: World,
  again: () => Promise<Report>,
): Promise<Answered | null> {
  const question = options['dry-run'] ? null : await otherPort(report, folder, world.environment);
  if (question === null) return null;
  const { asks, reasons, port } = question;
  const files = filesOf(question);
  if (!(await world.ask(`${reasons.join('\n')}\n\n${asks}?`))) return null;
  const { after, kept, against, remaining, id } = await tryOut(question, folder, report, world, again);
  if (kept === null) {
    const why = against.map(({ summary }) => clean(summary)).join(' ');
    const state = remaining.length === 0 ? `${files} was restored.` : remaining.join('\n');
    return { report, text: `Port ${port} doesn't work either. ${why}\n${state}\n`, kept: [] };
  }
  const saved = `The old file is saved as ${kept.join(', ')}.`;
  const done = `The port is now ${port}, and ${after.app === 'works' && observedIn(after) ? 'your app got a good reply' : 'Redis works'} there.\n${saved}\n${undoText(id, folder, world)}`;
  return { report: after, text: sentences(done, world.stdout), kept };
}
