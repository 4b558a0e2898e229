import { resolve } from 'node:path';
import { jsonText } from '../../../common/json-text.ts';
import { printable } from '../../../common/printable.ts';
import { clean, shownOn } from '../../../common/text/layout.ts';
import { acknowledge, acknowledged, homeOf } from '../../../watch/agent/home.ts';
import { readNow } from '../../../watch/agent/now.ts';
import { wrongOf } from '../../../watch/agent/status.ts';
import { isTaken } from '../../../watch/on-call/acknowledged.ts';
import { currentPauses } from '../../../watch/pauses/files.ts';
import { incidentDocument } from '../../../watch/server/api/incident-document.ts';
import { pausesDocument } from '../../../watch/server/api/pause-document.ts';
import { readStore } from '../../../watch/store/index.ts';
import type { Incident } from '../../../watch/store/tables/incidents.ts';
import type { Call, Outcome, World } from '../../command.ts';
import { ownName } from '../../own-name.ts';
import { sentences } from '../../sentences.ts';
import { pauseText } from '../pause/show.ts';
import { incidentErrors } from './errors.ts';
import type { acknowledgeOptions, options as known } from './options.ts';
import { calmText, foundDocument, incidentLine, openText, unwatchedText } from './show.ts';

type IncidentCall = Call<typeof known>;

/** Incidents that neither wake a person nor make a ticket are only in the JSON. */
const isForPeople = ({ wake }: Incident): boolean => wake !== 'log';

export async function runAlerts(call: IncidentCall, world: World): Promise<Outcome> {
  const { home, incidents, isWatching, known } = await read(call, world, true);
  const wrong = wrongOf(incidents, known?.found ?? []);
  const unclear = isWatching ? known?.unclear : null;
  const unseen = (isWatching && known?.unwatched) || [];
  const status = wrong.length === 0 && (!unclear || known?.status === 'unknown') ? 0 : 1;
  const now = Date.now();
  const pauses = await currentPauses(home, now);
  if (call.options.json) {
    const found = wrong.filter(({ incident }) => incident === null).map(foundDocument);
    const documents = { incidents: incidents.map(incidentDocument), found, ...pausesDocument(pauses) };
    const unwatched = unseen.map((each) => ({ ...each, since: new Date(each.since).toISOString() }));
    return { status, stdout: json({ isWatching, status: known?.status ?? null, ...documents, unwatched }) };
  }
  const text =
    wrong.length === 0 ? calmText(isWatching, unclear) : wrong.map((each) => openText(each, now, isWatching)).join('');
  // Without other alerts, `unclear` names them.
  const more = wrong.length === 0 ? '' : unwatchedText(unseen, wrong);
  const paused = pauses.map((pause) => `${pauseText(pause)}\n`).join('');
  return {
    status,
    stdout: sentences(shownOn(world.stdout, `${text}${more}${paused}`), world.stdout),
    ...(!isWatching && wrong.length > 0 && { stderr: "`rediscue watch` isn't running, so this may have changed.\n" }),
  };
}

export async function runIncidents(call: IncidentCall, world: World): Promise<Outcome> {
  const { incidents } = await read(call, world, false);
  if (call.options.json) return { status: 0, stdout: json({ incidents: incidents.map(incidentDocument) }) };
  const lines = incidents.filter(isForPeople).map(incidentLine);
  const text = lines.length === 0 ? 'No incidents in the last 90 days.\n' : lines.join('');
  return { status: 0, stdout: shownOn(world.stdout, text) };
}

export async function runAcknowledge(call: Call<typeof acknowledgeOptions>, world: World): Promise<Outcome> {
  const [id = ''] = call.arguments;
  const { home, incidents } = await read(call, world, true);
  const found = incidents.find((incident) => incident.id === id);
  if (found === undefined) throw incidentErrors.unknown({ id: printable(id) });
  const name = clean(call.options.as ?? '').slice(0, 100) || ownName(world);
  await acknowledge(home, found.id, { name, how: 'command-line' });
  if (call.options.json) return { status: 0, stdout: json({ acknowledged: found.id, by: name }) };
  return {
    status: 0,
    stdout: `Acknowledged: ${clean(found.headline)}\nNobody is reminded of it. It closes by itself when it is over.\n`,
  };
}

async function read({ options }: Pick<IncidentCall, 'options'>, { folder }: World, isOpen: boolean) {
  const home = homeOf(resolve(folder, options.project ?? '.'));
  const store = await readStore(home);
  try {
    const waiting = await acknowledged(home);
    const taken = (each: Incident): Incident => {
      const found = waiting.find(({ id, at }) => id === each.id && !isTaken(each, at));
      if (found === undefined) return each;
      const details = { ...(each.details as object), acknowledgedBy: found.by } as never;
      return { ...each, acknowledged: found.at, details };
    };
    const incidents = store.incidents({ isOpen }).map(taken);
    return { home, incidents, isWatching: store.agent !== null, known: readNow(store.entries()) };
  } finally {
    store.close();
  }
}

const json = (content: object): string => jsonText({ schema: 1, ...content });
