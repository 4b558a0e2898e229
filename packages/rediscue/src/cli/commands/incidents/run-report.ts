import { resolve } from 'node:path';
import { dayMs } from '../../../common/duration.ts';
import { durationOf } from '../../../common/duration-option.ts';
import { errors } from '../../../common/errors.ts';
import { jsonText } from '../../../common/json-text.ts';
import { printable } from '../../../common/printable.ts';
import { clean, shownOn } from '../../../common/text/layout.ts';
import { loadProjectPasswords } from '../../../config/project-passwords.ts';
import { homeOf, prepareHome } from '../../../watch/agent/home.ts';
import type { IncidentReport } from '../../../watch/reports/contract.ts';
import { recordOf, reportDocument } from '../../../watch/reports/document.ts';
import { send, waitingIn } from '../../../watch/reports/inbox.ts';
import { reportedKinds, reportedResults } from '../../../watch/reports/kinds.ts';
import type { Exported } from '../../../watch/reports/record.ts';
import { fit } from '../../../watch/reports/reported.ts';
import { readStore } from '../../../watch/store/index.ts';
import type { Call, Outcome, World } from '../../command.ts';
import { ownName } from '../../own-name.ts';
import { sentences } from '../../sentences.ts';
import { timeSince } from '../../time-since.ts';
import { notWritable } from '../pause/run.ts';
import { incidentErrors } from './errors.ts';
import type { doneOptions, options as known, noteOptions } from './options.ts';

/** What an agent that is stopped would answer, too. Throws `incidents/unknown-id`. */
export async function readReport(home: string, id: string): Promise<IncidentReport> {
  const store = await readStore(home);
  try {
    const [incident] = store.incidents({ id });
    if (incident === undefined) throw incidentErrors.unknownId({ id: printable(id) });
    const waiting = await waitingIn(home);
    // Who gets messages is in rediscue.yaml: here, it is only known who got one.
    return await reportDocument({ store, incident, waiting, hasChannels: true, now: Date.now() });
  } finally {
    store.close();
  }
}

const homeIn = ({ project }: { project?: string | undefined }, { folder }: World): string =>
  homeOf(resolve(folder, project ?? '.'));

/** The issue of an earlier export to the same project. */
export async function exportedBefore(home: string, id: string, to: string): Promise<Exported | null> {
  const store = await readStore(home);
  try {
    const waiting = (await waitingIn(home)).flatMap((letter) =>
      letter.type === 'exported' && letter.incident === id ? [letter.exported] : [],
    );
    return [...(await recordOf(store, id)).exported, ...waiting].findLast((each) => each.to === to) ?? null;
  } finally {
    store.close();
  }
}

/** The first one that `rediscue incidents` lists. Throws `incidents/unknown-id`. */
async function latestIn(home: string): Promise<string> {
  const store = await readStore(home);
  try {
    const latest = store.incidents().find(({ wake }) => wake !== 'log');
    if (latest === undefined) throw incidentErrors.unknownId({ id: 'yet' });
    return latest.id;
  } finally {
    store.close();
  }
}

export async function runReport({ arguments: [id = ''], options }: Call<typeof known>, world: World): Promise<Outcome> {
  const home = homeIn(options, world);
  const report = await readReport(home, id === 'latest' ? await latestIn(home) : id);
  return { status: 0, stdout: options.json ? jsonText(report) : shownOn(world.stdout, report.markdown) };
}

export async function runNote(
  { arguments: [text = ''], options }: Call<typeof noteOptions>,
  world: World,
): Promise<Outcome> {
  await loadProjectPasswords(resolve(world.folder, options.project ?? '.'), world.environment);
  const what = fit(text);
  if (what === '') throw errors.badValue({ option: 'TEXT', value: '""', right: 'Say what happened.' });
  const home = homeIn(options, world);
  if (options.incident !== undefined) await readReport(home, options.incident);
  const { duration, commit = null, run = null } = options;
  // The command line takes no others.
  const kind = reportedKinds.find((each) => each === options.kind) ?? 'note';
  const result = reportedResults.find((each) => each === options.result) ?? 'success';
  const ms = duration === undefined ? null : durationOf('--duration', duration, 0, 7 * dayMs);
  const now = Date.now();
  await prepareHome(resolve(world.folder, options.project ?? '.')).catch(notWritable(home));
  const event = {
    ...{ kind, what, result, commit, run, group: null, incident: options.incident ?? null },
    by: clean(options.who ?? ownName(world)),
    at: options.at === undefined ? now - (ms ?? 0) : Math.min(timeSince(options.at, '--at'), now),
    seconds: ms === null ? null : Math.round(ms / 1_000),
  };
  await send(home, { type: 'event', event }).catch(notWritable(home));
  if (options.json)
    return { status: 0, stdout: jsonText({ schema: 1, ...event, at: new Date(event.at).toISOString() }) };
  return { status: 0, stdout: sentences(`Added to the timeline: ${what}\n`, world.stdout) };
}

export async function runDone(
  { arguments: [id = '', number], options }: Call<typeof doneOptions>,
  world: World,
): Promise<Outcome> {
  const home = homeIn(options, world);
  const before = await readReport(home, id);
  if (number !== undefined) {
    const task = before.followUps.find((each) => String(each.number) === number);
    if (task === undefined) throw incidentErrors.unknownFollowUp({ number: printable(number), id });
    const letter = { type: 'done', incident: before.incident, number: task.number, isDone: !options.undo } as const;
    await send(home, { ...letter, by: ownName(world), at: Date.now() }).catch(notWritable(home));
  }
  const { followUps } = await readReport(home, id);
  if (options.json) return { status: 0, stdout: jsonText({ schema: 1, followUps }) };
  const lines = followUps.map(({ number: each, what, command, who: name, due, isOverdue, done }) => {
    const until =
      done === null ? `${name === null ? '' : `${clean(name)}, `}until ${due}${isOverdue ? ', overdue' : ''}` : 'done';
    return `${done === null ? ' ' : '✔'} ${each}  ${clean(what)} (${until})${command === null ? '' : `\n     ${clean(command)}`}`;
  });
  const text = lines.length === 0 ? 'This incident has no follow-ups.' : lines.join('\n');
  return { status: 0, stdout: shownOn(world.stdout, `${text}\n`) };
}
