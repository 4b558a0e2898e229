import { renderedIdent } from '../../../diagnose/judge/causes/fixes/server.ts';
import { runErrors } from '../../contract/errors.ts';
import type { Verdict } from '../../harms/verdict.ts';
import { lossOf } from '../../operations/bind.ts';
import { FailoverHold } from '../../restart/hold-failover.ts';
import { findSentinels, type OwnSentinels } from '../../restart/own-sentinels.ts';
import { unlessAway } from '../../servers/reading.ts';
import { primaryOf } from '../../servers/role.ts';
import type { Tools } from '../../servers/tools.ts';
import { hasSentinels } from '../../servers/write-pause.ts';
import { operationOf, type StepOfRun, waiverOf } from './index.ts';

/**
 * Null unless the step starts a primary that Sentinels could replace meanwhile. It adds to `seen` what didn't work.
 * Throws `run/not-possible` if that primary runs, and its Sentinels don't wait.
 */
export async function holdFailover(step: StepOfRun, seen: Verdict[]): Promise<FailoverHold | null> {
  const [{ tools }, notes] = [step, [] as string[]];
  const { start, restarts } = lossOf(operationOf(step), step.way);
  const server = start?.server ?? restarts;
  seen.push({ harms: [], notes });
  const resumed = await FailoverHold.resume(notes, tools);
  if (resumed !== null || server === undefined) return resumed;
  if (start !== undefined && !start.running) {
    // A dead server is the emergency, and is started anyway. Only the target can name its Sentinels.
    const found = tools.target.fact.primaryName == null ? null : await findSentinels(server, tools);
    return found && 'addresses' in found ? FailoverHold.beginForDead(server, found, notes, tools) : null;
  }
  const isManaged = start === undefined || Boolean(start.container ?? start.unit);
  // The step itself says what a server without an answer means.
  const found = await findWatchers(server, isManaged, tools).catch(unlessAway(null, tools));
  if (found === null) return null;
  const hold = 'why' in found ? null : await FailoverHold.begin(server, found, notes, tools);
  const why = 'why' in found ? found.why : hold?.whyNotEnough;
  if (!why || tools.acceptsDataLoss || start?.mayDelete) return hold;
  await hold?.[Symbol.asyncDispose]();
  throw runErrors.notPossible({
    why:
      `${server} wasn't restarted, because a failover meanwhile would lose writes. ` +
      `Its Sentinels can't be made to wait: ${why}`,
    instead:
      'Use a sentinel:// URL whose user may run SENTINEL SET, or make another server the primary first.\n' +
      `If you can lose some seconds of writes: ${waiverOf(step)}`,
  });
}

/** `isManaged`: it runs in a container or as a unit. */
async function findWatchers(server: string, isManaged: boolean, tools: Tools): Promise<OwnSentinels | null> {
  const at = await tools.server(server);
  if ((await primaryOf(at)) !== null || !(await hasSentinels(at, tools))) return null;
  // The script of a rendered stack hands the role over before its server stops.
  const ident = isManaged ? await at.setting('syslog-ident').catch(unlessAway(null, tools)) : null;
  return ident === renderedIdent ? null : findSentinels(server, tools);
}
