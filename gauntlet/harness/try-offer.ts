import { needed } from '../../packages/rediscue/src/diagnose/report/by-hand.ts';
import { followsEdit, isLeftToRunbook } from '../../packages/rediscue/src/diagnose/report/offer.ts';
import { plain } from '../../packages/rediscue/src/diagnose/report/options.ts';
import { needsPassword, runCommand } from '../../packages/rediscue/src/diagnose/report/run-command.ts';
import type { World } from '../../testbed/index.ts';
import type { Run } from './diagnose.ts';
import { isSerious } from './judge-run.ts';
import type { PrintedFix } from './printed-fix.ts';
import type { Arranged } from './scenario.ts';
import { applyFix, paste } from './try-fix.ts';

export interface TriedOffer {
  runbook: string;
  state: 'worked' | 'failed' | 'withdrawn' | 'its way on worked' | 'needs a provider' | 'needs an edit';
  complaints: string[];
}

/**
 * Runs the runbook that the screen offers for the first cause, which has to be gone afterwards. One that was withdrawn
 * is run too, and has to refuse: so no offer that works is lost. Null if there is neither.
 */
export async function tryOffer({ report, screen }: Run, arranged: Arranged, world: World): Promise<TriedOffer | null> {
  const root = report?.rootCauses[0];
  const fix = root?.remedies[0];
  if (!report || !root || !fix?.runbook) return null;
  const { runbook, offer, given = {} } = fix;
  const result = (state: TriedOffer['state'], complaints: string[] = []) => ({ runbook, state, complaints });
  // An offer has to work where the diagnosis ran.
  const here = { ...arranged, onServer: arranged.through ?? [] };
  if (offer?.state === 'refused') {
    const remedies = [{ ...fix, offer: { ...offer, state: 'unchecked' as const } }];
    const commands = [runCommand(report, { ...root, remedies }, runbook, plain)];
    const text = needsPassword(report, root) ? needed({ needs: ['password'] }).join() : '';
    const { status, output } = await paste({ commands, text }, here, world.folder);
    // A mistyped command, or a run that fails halfway, has the same exit codes.
    const isRefused = (status === 2 || status === 3) && /\(run\/[a-z-]+\)/.test(output);
    return result('withdrawn', isRefused ? [] : [`withdrawn, but it doesn't refuse: ${output}`]);
  }
  const commands = screen.match(new RegExp(`(?<=^ {4,6})(sudo .*)?rediscue run ${runbook}( .*)?$`, 'gm'));
  if (commands === null)
    return isSerious(root) && fix.changes && isLeftToRunbook(fix) ? result('failed', [`not offered: ${screen}`]) : null;
  if ('cloud' in given) return result('needs a provider');
  if (followsEdit(fix)) return result('needs an edit');
  const offered: PrintedFix = { commands, text: screen, isRunbook: true };
  const printed = arranged.offerLeadsToNextFix ? await nextFixAfter(offered, here, world) : offered;
  if (printed.commands.length === 0) return result('failed', [`it leads to no commands: ${printed.text}`]);
  const fixed = await applyFix(printed, report, root, here, world);
  if (fixed.state === 'failed') return result('failed', [...fixed.complaints, printed.text]);
  return result(printed === offered ? 'worked' : 'its way on worked');
}

/** Runs a runbook that stops, and then the diagnosis that it names. That prints the next fix. */
async function nextFixAfter(offered: PrintedFix, arranged: Arranged, { folder }: World): Promise<PrintedFix> {
  const stopped = await paste(offered, arranged, folder);
  const wayOn = /`(rediscue diagnose [^`]+)`/.exec(stopped.output)?.[1];
  if (stopped.status !== 3 || wayOn === undefined) return { commands: [], text: stopped.output };
  const { output } = await paste({ commands: [wayOn], text: stopped.output }, arranged, folder);
  const text = /^ {2}Or .*\n(?:.+\n)*/m.exec(output)?.[0] ?? '';
  return { commands: text.match(/(?<=^ {4})\S.*/gm) ?? [], text };
}
