import { resolve } from 'node:path';
import { dayMs, minuteMs } from '../../../common/duration.ts';
import { durationOf } from '../../../common/duration-option.ts';
import { RediscueError } from '../../../common/errors.ts';
import { jsonText } from '../../../common/json-text.ts';
import { dayAndTime } from '../../../common/local-time.ts';
import { printable } from '../../../common/printable.ts';
import { clean } from '../../../common/text/layout.ts';
import { instantOf } from '../../../config/schema/instant.ts';
import { homeOf, prepareHome } from '../../../watch/agent/home.ts';
import { endSilence, makeSilence, matchers, readSilences, silenceText } from '../../../watch/silences/files.ts';
import { checkedMatching, type History } from '../../../watch/silences/names.ts';
import { storeErrors } from '../../../watch/store/errors.ts';
import { readStore } from '../../../watch/store/index.ts';
import type { Call, Outcome, World } from '../../command.ts';
import { ownName } from '../../own-name.ts';
import { sentences } from '../../sentences.ts';
import { notWritable } from '../pause/run.ts';
import { silenceErrors } from './errors.ts';
import type { endOptions, silenceOptions } from './options.ts';

const mostMs = 90 * dayMs;

export async function runSilence({ options }: Call<typeof silenceOptions>, world: World): Promise<Outcome> {
  const project = resolve(world.folder, options.project ?? '.');
  const home = homeOf(project);
  const lastsMs = durationOf('--for', options.for, minuteMs, mostMs);
  const matching = Object.fromEntries(matchers.flatMap((name) => (options[name] ? [[name, options[name]]] : [])));
  if (Object.keys(matching).length > 0) {
    const checked = checkedMatching(matching, await historyIn(home));
    await prepareHome(project).catch(notWritable(home));
    await makeSilence(home, {
      ...checked,
      until: new Date(Date.now() + lastsMs).toISOString(),
      by: ownName(world),
      ...(options.reason && { reason: clean(options.reason).slice(0, 500) }),
    }).catch(notWritable(home));
  }
  return outcome(home, options.json, world);
}

async function historyIn(home: string): Promise<History> {
  const store = await readStore(home).catch((error: unknown) => {
    if (error instanceof RediscueError && error.code === storeErrors.missing({ folder: home }).code) return null;
    throw error;
  });
  try {
    return { entries: store?.entries() ?? [], incidents: store?.incidents() ?? [] };
  } finally {
    store?.close();
  }
}

export async function runEnd({ arguments: [id], options }: Call<typeof endOptions>, world: World): Promise<Outcome> {
  const home = homeOf(resolve(world.folder, options.project ?? '.'));
  const ended = (await readSilences(home, Date.now())).filter((silence) => id === undefined || silence.id === id);
  if (id !== undefined && ended.length === 0) throw silenceErrors.unknown({ id: printable(id) });
  for (const silence of ended) await endSilence(home, silence.id);
  return outcome(home, options.json, world);
}

/** What is silenced now. */
async function outcome(home: string, isJson: boolean, { stdout }: World): Promise<Outcome> {
  const silences = await readSilences(home, Date.now());
  if (isJson) return { status: 0, stdout: jsonText({ schema: 1, silences }) };
  const lines = silences.map((silence) => {
    const { id, until, by, reason } = silence;
    const why = reason === undefined ? '' : `: ${clean(reason)}`;
    return `${id}  ${clean(silenceText(silence))} is silenced until ${dayAndTime(instantOf(until))}, by ${clean(by)}${why}`;
  });
  return { status: 0, stdout: sentences(`${lines.join('\n') || 'Nothing is silenced.'}\n`, stdout) };
}
