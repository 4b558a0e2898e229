import { durationOf } from '../../../common/command/duration-option.ts';
import { clean } from '../../../common/text/layout.ts';
import { dayMs, minuteMs } from '../../../common/time/duration.ts';
import { dayAndTime } from '../../../common/time/local-time.ts';
import { jsonText } from '../../../common/values/json.ts';
import { endPauses, startPause } from '../../../watch/commands/pauses.ts';
import type { Pause } from '../../../watch/pauses/files.ts';
import { pausedThing, pauseText, resumeText } from '../../../watch/pauses/text.ts';
import { silenceText } from '../../../watch/silences/files.ts';
import type { Call, Outcome, World } from '../../command.ts';
import { sentences } from '../../sentences.ts';
import { endingText } from '../silence/run.ts';
import type { endOptions, pauseOptions } from './options.ts';

export async function runPause(
  { arguments: [target], options }: Call<typeof pauseOptions>,
  world: World,
): Promise<Outcome> {
  const { project, runs, reason } = options;
  const lastsMs = durationOf('--for', options.for, minuteMs, 7 * dayMs);
  const { document, pause } = await startPause({ project, target, runs, lastsMs, reason }, world);
  if (options.json) return { status: 0, stdout: jsonText(document) };
  const effect = runs ? 'Alerts are still sent.' : 'Nobody is notified, and scheduled tasks wait.';
  const text =
    `${pausedThing(pause)} paused until ${dayAndTime(pause.until)}. ${effect}\n` +
    `To end it now: rediscue pause end${runs ? ' --runs' : ''}\n`;
  return { status: 0, stdout: sentences(text, world.stdout) };
}

export async function runEndPause(
  { arguments: [target], options }: Call<typeof endOptions>,
  world: World,
): Promise<Outcome> {
  const { project, runs } = options;
  const { document, ended, left, only, group, silences } = await endPauses({ project, target, runs }, world);
  if (options.json) return { status: 0, stdout: jsonText(document) };
  const lines = [
    ...ended.map(resumeText),
    ...(ended.length > 0 ? [] : [nothingText(only, group)]),
    ...left.map(pauseText),
    ...silences.flatMap((silence) => [`${clean(silenceText(silence))} is still silenced.`, endingText(silence)]),
  ];
  const text = `${lines.join('\n')}\n`;
  return { status: 0, stdout: sentences(text, world.stdout) };
}

function nothingText(only: Pause['only'], group: string | null): string {
  if (only !== null) return 'Automatic runs have no pause of their own.';
  return group === null ? 'Nothing is paused.' : `${clean(group)} has no pause of its own.`;
}
