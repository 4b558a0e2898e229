import { commandOf } from '../../diagnose/judge/causes/config/server-start.ts';
import { keyCounts } from '../../diagnose/judge/causes/live/server.ts';
import { runsOf } from '../journal/records.ts';
import type { Situation } from '../plan/runbook.ts';
import { argumentsOf } from '../saving/arguments.ts';
import { byArgument, type Unsaved } from '../saving/overrides.ts';
import { runningStartOf } from '../saving/running-start.ts';
import { isInGroup, loadsOldLog, losesLog, resultOf } from '../saving/save.ts';
import type { PlannedServer } from './steps.ts';

/**
 * What a plan says of arguments that override its files. `unsaved`: the notes for which it exits with 1. `loss`: what
 * the next restart loses only because of this change.
 */
export async function overridesOf(
  servers: readonly PlannedServer[],
  situation: Situation,
): Promise<{ unsaved: string[]; notes: string[]; loss: string | null }> {
  let caused: string | null = null;
  const [unsaved, notes]: [string[], string[]] = [[], []];
  for (const server of servers) {
    const { subject } = server.at;
    const found = await argumentsAgainst(server, situation);
    const isManaged = found.length > 0 && (await isInGroup(await situation.tools.server(subject)));
    const result = resultOf(subject, { hasFile: true, unsaved: found, isManaged });
    if (result.unsaved !== null) unsaved.push(result.unsaved);
    const loss = lossBy(server, found);
    if (server.after('appendonly') === 'no' && keyCounts(server.at)?.keys !== 0) caused ??= loss;
    // Where keys are at stake, a likely argument counts like a known one.
    if (result.unsaved === null && loss !== null && found.some(({ name }) => name === 'appendonly')) unsaved.push(loss);
    notes.push(...[result.unsaved, result.warning, loss].filter((each) => each !== null));
  }
  return { unsaved, notes, loss: caused };
}

async function argumentsAgainst({ at, settings }: PlannedServer, { tools, project }: Situation): Promise<Unsaved[]> {
  const inFile = settings.filter(({ lasting }) => lasting.by === 'server' || lasting.by === 'line');
  if (inFile.length === 0 || !at.info('config_file')) return [];
  const start = await runningStartOf(await tools.server(at.subject), commandOf(at));
  const given = argumentsOf(start, runsOf(project));
  return inFile.flatMap(({ name, to }) => byArgument(at.subject, { start, given }, name, to) ?? []);
}

/** What a restart loses if it sets `appendonly` back. A server prefers its append-only file to a newer snapshot. */
function lossBy({ at, settings }: PlannedServer, overridden: readonly Unsaved[]): string | null {
  const log = settings.find(({ name, from, to }) => name === 'appendonly' && from !== to);
  if (log === undefined) return null;
  const isOverridden = overridden.some(({ name }) => name === log.name);
  if (log.to === 'no') return isOverridden || log.lasting.by === 'hand' ? loadsOldLog(at.subject) : null;
  const savePoints = settings.find(({ name }) => name === 'save')?.to ?? at.config('save');
  return isOverridden && savePoints?.trim() === '' ? losesLog : null;
}
