import { resolve } from 'node:path';
import { jsonText } from '../../../common/json-text.ts';
import { dayAndTime } from '../../../common/local-time.ts';
import { printable } from '../../../common/printable.ts';
import { clean, shownOn } from '../../../common/text/layout.ts';
import { loadConfig } from '../../../config/load.ts';
import { loadProjectPasswords } from '../../../config/project-passwords.ts';
import { homeOf } from '../../../watch/agent/home.ts';
import type { ProcedureDocument } from '../../../watch/procedure/contract.ts';
import { procedureDocument } from '../../../watch/procedure/document.ts';
import { procedureFor, procedureId, type Saved } from '../../../watch/procedure/index.ts';
import { sendSaid } from '../../../watch/procedure/requests.ts';
import { type Deed, refusalOf, saidOf } from '../../../watch/procedure/said.ts';
import { readStore } from '../../../watch/store/index.ts';
import type { Call, Outcome, World } from '../../command.ts';
import { ownName } from '../../own-name.ts';
import { notWritable } from '../pause/run.ts';
import { incidentErrors } from './errors.ts';
import type { options as known, progressOptions } from './options.ts';

type Given = Call<typeof known>['options'] & Partial<Call<typeof progressOptions>['options']>;

/** The agent need not run: it takes what people say when it does. */
async function read(id: string, { project = '.' }: Given, world: World) {
  const folder = resolve(world.folder, project);
  const settings = (await loadConfig(folder))?.settings.watch?.procedure;
  const home = homeOf(folder);
  const store = await readStore(home);
  try {
    const [incident] = store.incidents({ id });
    if (incident === undefined) throw incidentErrors.unknownId({ id: printable(id) });
    const saved = store.entries().find((entry) => entry.id === procedureId)?.entry as unknown as Saved | undefined;
    const procedure = procedureFor(saved?.procedures ?? [], incident);
    if (settings === undefined || procedure === undefined) throw incidentErrors.noProcedure({ id });
    return { home, settings, procedure, waiters: saved?.waiters ?? [] };
  } finally {
    store.close();
  }
}

export async function runProcedure(
  { arguments: [id = ''], options }: Call<typeof known>,
  world: World,
): Promise<Outcome> {
  const { settings, procedure, waiters } = await read(id, options, world);
  const document = procedureDocument(procedure, settings, { waiters, now: Date.now() });
  return {
    status: 0,
    stdout: options.json ? jsonText(document) : shownOn(world.stdout, textOf(document)),
  };
}

export async function runDeed(id: string, deed: Deed['do'], text: string | null, options: Given, world: World) {
  const { home, settings, procedure } = await read(id, options, world);
  const { status = null, next = null, blockers = null, eta = null, as } = options;
  const now = Date.now();
  await loadProjectPasswords(resolve(world.folder, options.project ?? '.'), world.environment);
  const said = saidOf({ do: deed, text, status, next, blockers, eta, by: as ?? ownName(world) }, now);
  const why = typeof said === 'string' ? said : refusalOf(procedure, said, settings, now);
  if (why !== null || typeof said === 'string') throw incidentErrors.refused({ id, why: why ?? '' });
  await sendSaid(home, { incident: procedure.incident, at: now, said }).catch(notWritable(home));
  const done = options.json ? jsonText({ schema: 1, incident: id, ...said }) : 'Recorded.\n';
  return { status: 0, stdout: done } satisfies Outcome;
}

const time = (text: string): string => dayAndTime(Date.parse(text));

function textOf(document: ProcedureDocument): string {
  const { title, priority, state, owner, commander, impact, target, isLate, nextProgress, nextStep, signOff } =
    document;
  const lines = [
    `${state === 'OPERATIONAL' ? '✔' : '✖'} ${clean(title)}`,
    `  ${priority}, ${state}. Owner: ${clean(owner)}. Commander: ${clean(commander)}.`,
    `  Impact: ${clean(impact)}`,
    ...document.dependents.map(({ name, state: of }) => `  ${of.padEnd(8)} ${clean(name)}`),
    `  Target: ${time(target)}${isLate ? ' (missed)' : ''}`,
    ...(nextProgress === null ? [] : [`  Next progress report: ${time(nextProgress)}`]),
    ...(nextStep === null ? [] : [`  ${time(nextStep.at)}: ${clean(nextStep.who)} gets a message: ${nextStep.says}`]),
    ...(signOff.length === 0 ? [] : [`  Signs off: ${clean(signOff.join(' or '))}`]),
    '',
    ...document.phases.flatMap(({ name, minutes, items }) => [
      `  ${name} (${minutes} min)`,
      ...items.map(
        ({ what, doneBy }) =>
          `    ${doneBy === null ? ' ' : '✔'} ${what}${doneBy === null ? '' : ` (${clean(doneBy)})`}`,
      ),
    ]),
    '',
    ...document.log.map(({ at, by, says }) => `  ${time(at)}  ${clean(by)}: ${clean(says)}`),
  ];
  return `${lines.join('\n')}\n`;
}
