import { needed } from '../../packages/rediscue/src/diagnose/report/by-hand.ts';
import { followsEdit } from '../../packages/rediscue/src/diagnose/report/offer.ts';
import { plain } from '../../packages/rediscue/src/diagnose/report/options.ts';
import { needsPassword, runCommand } from '../../packages/rediscue/src/diagnose/report/run-command.ts';
import type { World } from '../../testbed/index.ts';
import type { Run } from './diagnose.ts';
import type { Arranged } from './scenario.ts';
import { applyFix, paste } from './try-fix.ts';

export interface TriedOffer {
  runbook: string;
  state: 'worked' | 'failed' | 'withdrawn' | 'stopped' | 'needs a provider' | 'needs an edit';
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
    return result('withdrawn', status === 2 || status === 3 ? [] : [`withdrawn, but it runs: ${output}`]);
  }
  const commands = screen.match(new RegExp(`(?<=^ {4,6})(sudo .*)?rediscue run ${runbook}( .*)?$`, 'gm'));
  if (commands === null) return null;
  if ('cloud' in given) return result('needs a provider');
  if (followsEdit(fix)) return result('needs an edit');
  if (arranged.offerStops !== undefined) {
    const { status, output } = await paste({ commands, text: screen }, here, world.folder);
    const isStopped = status === 3 && output.replace(/\s+/g, ' ').includes(arranged.offerStops);
    return result('stopped', isStopped ? [] : [`it should stop with "${arranged.offerStops}": ${output}`]);
  }
  const fixed = await applyFix({ commands, text: screen, isRunbook: true }, report, root, here, world);
  return fixed.state === 'failed' ? result('failed', [...fixed.complaints, screen]) : result('worked');
}
