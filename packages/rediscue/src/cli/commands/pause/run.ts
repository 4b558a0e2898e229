import { resolve } from 'node:path';
import { dayMs, minuteMs } from '../../../common/duration.ts';
import { durationOf } from '../../../common/duration-option.ts';
import { errors } from '../../../common/errors.ts';
import { jsonText } from '../../../common/json-text.ts';
import { dayAndTime } from '../../../common/local-time.ts';
import { printable } from '../../../common/printable.ts';
import { isSystemError, reason as reasonOf } from '../../../common/system-error.ts';
import { clean } from '../../../common/text/layout.ts';
import { homeOf, prepareHome } from '../../../watch/agent/home.ts';
import { type SavedState, stateId } from '../../../watch/agent/saved-state.ts';
import { currentPauses, type Pause, writePause } from '../../../watch/pauses/files.ts';
import { pausesDocument } from '../../../watch/server/api/pause-document.ts';
import { findTarget } from '../../../watch/server/find-target.ts';
import { readSilences, silenceText } from '../../../watch/silences/files.ts';
import { storeErrors } from '../../../watch/store/errors.ts';
import { readStore } from '../../../watch/store/index.ts';
import type { Call, Outcome, World } from '../../command.ts';
import { ownName } from '../../own-name.ts';
import { sentences } from '../../sentences.ts';
import { pauseErrors } from './errors.ts';
import type { pauseOptions, resumeOptions } from './options.ts';
import { endSilences, pausedThing, pauseText, resumeText } from './show.ts';

export async function runPause({ arguments: [target], options }: Call<typeof pauseOptions>, world: World) {
  const project = resolve(world.folder, options.project ?? '.');
  const lastsMs = durationOf('--for', options.for, minuteMs, 7 * dayMs);
  const only = onlyIn(target, options);
  const now = Date.now();
  const group = target === undefined ? null : await groupOf(homeOf(project), target);
  const reason = clean(options.reason ?? '').slice(0, 500) || null;
  const pause: Pause = { only, group, from: now, until: now + lastsMs, by: ownName(world), reason, endedBy: null };
  const home = await prepareHome(project).catch(notWritable(homeOf(project)));
  await writePause(home, pause).catch(notWritable(home));
  const end = dayAndTime(pause.until);
  const effect = only === null ? 'Nobody is notified, and scheduled tasks wait.' : 'Alerts are still sent.';
  const text = `${pausedThing(pause)} paused until ${end}. ${effect}\n`;
  return outcome(home, options.json, world, `${text}To end it now: rediscue resume${only === null ? '' : ' --runs'}\n`);
}

export async function runResume(
  { arguments: [target], options }: Call<typeof resumeOptions>,
  world: World,
): Promise<Outcome> {
  const home = homeOf(resolve(world.folder, options.project ?? '.'));
  const only = onlyIn(target, options);
  const now = Date.now();
  const paused = await currentPauses(home, now);
  const group = target === undefined ? null : await groupOf(home, target);
  const isMeant = (pause: Pause) =>
    only === null ? target === undefined || (pause.only === null && pause.group === group) : pause.only === only;
  const ended = paused.filter(isMeant);
  for (const pause of ended)
    await writePause(home, { ...pause, until: now, endedBy: ownName(world) }).catch(notWritable(home));
  const left = paused.filter((pause) => !ended.includes(pause));
  const silences = await readSilences(home, now);
  const lines = [
    ...ended.map(resumeText),
    ...(ended.length > 0 ? [] : [nothingText(only, group)]),
    ...left.map(pauseText),
    ...silences.map((silence) => `${clean(silenceText(silence))} is still silenced.`),
  ];
  return outcome(home, options.json, world, `${lines.join('\n')}\n${silences.length > 0 ? endSilences : ''}`);
}

/** Throws where a server is named as well. */
function onlyIn(target: string | undefined, { runs }: { runs: boolean }): Pause['only'] {
  if (runs && target !== undefined)
    throw errors.conflictingOptions({ options: 'TARGET and --runs', why: 'A run may change any server.' });
  return runs ? 'runs' : null;
}

function nothingText(only: Pause['only'], group: string | null): string {
  if (only !== null) return 'Automatic runs have no pause of their own.';
  return group === null ? 'Nothing is paused.' : `${clean(group)} has no pause of its own.`;
}

/** The group that a person means by its name, or by the address of one of its servers. */
async function groupOf(home: string, written: string): Promise<string> {
  const store = await readStore(home);
  try {
    const saved = store.entries().find(({ id }) => id === stateId)?.entry as SavedState | undefined;
    const known = saved?.servers ?? [];
    const found = findTarget(written, known);
    if (found !== null) return found.group;
    const groups = [...new Set(known.map(({ group }) => clean(group)))];
    throw pauseErrors.unknown({ name: printable(written), known: groups });
  } finally {
    store.close();
  }
}

export const notWritable =
  (folder: string) =>
  (error: unknown): never => {
    if (!isSystemError(error)) throw error;
    throw storeErrors.notWritable({ folder, why: reasonOf(error) }, { cause: error });
  };

async function outcome(home: string, isJson: boolean, { stdout }: World, text: string): Promise<Outcome> {
  if (!isJson) return { status: 0, stdout: sentences(text, stdout) };
  const pauses = pausesDocument(await currentPauses(home, Date.now()));
  return { status: 0, stdout: jsonText({ schema: 1, ...pauses }) };
}
