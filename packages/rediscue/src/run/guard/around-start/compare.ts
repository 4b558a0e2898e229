import { join, relative } from 'node:path';
import { listed } from '../../../diagnose/judge/causes/declared/server.ts';
import { answerOf } from '../../harms/answer.ts';
import { restoreCommand } from '../../harms/restore-command.ts';
import type { Verdict } from '../../harms/verdict.ts';
import type { Journal } from '../../journal/journal.ts';
import { isPlanned, type PlannedStart } from '../../plan/start.ts';
import type { Before } from '../../restart/before.ts';
import { carryPersistence, carryRole, carrySettings, carryUsers } from '../../restart/carry.ts';
import { lastingCopies, letExpire } from '../../restart/copies.ts';
import { takesApp, whenBack } from '../../restart/login.ts';
import { loaded } from '../../runners/processes/held.ts';
import { type Live, readLive, saveLive } from '../../runners/processes/live-settings.ts';
import { runningStartOf } from '../../saving/running-start.ts';
import { primaryOf } from '../../servers/role.ts';
import type { RunServer } from '../../servers/server.ts';
import { steadily } from '../../servers/steadily.ts';
import type { Tools } from '../../servers/tools.ts';
import { changesPasswords } from '../logins/after-stop.ts';
import { compareKeys, compareWithFiles, type DataAnswer, newestCopy } from './lost-data.ts';
import { findRefusedApps } from './refused-apps.ts';
import { refusedClients } from './refused-clients.ts';
import { differencesAfter, versionIn } from './settings-and-users.ts';
import { missingWorkers } from './workers.ts';

/**
 * Gives a started server what it had only in memory, and says what still differs. Throws if it doesn't answer.
 * `original`: what an undo is meant to bring back.
 */
export async function compare(
  start: PlannedStart,
  before: Before,
  journal: Journal,
  tools: Tools,
  original?: Live,
): Promise<Verdict> {
  const { server } = start;
  const { live, last } = before;
  const verdict: Verdict = { harms: [], notes: [...before.notes] };
  const carried: string[] = [];
  const ask = async (question: string, work: () => Promise<unknown>) => {
    const answer = await answerOf(question, () => work().then(() => []));
    tools.signal.throwIfAborted();
    verdict.notes.push(...answer.map(({ why }) => `${why}.`));
  };
  const askServer = (question: string, work: (at: RunServer) => Promise<unknown>) =>
    ask(question, () => steadily(server, tools, work));

  await whenBack(server, tools);
  await ask(`whether ${server} has its users`, async () => carried.push(...(await carryUsers(start, before, tools))));
  if ((await whenBack(server, tools)) === null)
    return lockedOut(start, [...verdict.notes, ...(await lastingCopies(tools))], journal.record.id);

  let [isReplica, isDemoted, isWhole] = [false, false, isPlanned(start, 'keys')];
  await askServer(`whether ${server} has its role`, async (at) => {
    await loaded(server, tools);
    const { names, copies } = await carryRole(start, before, at);
    carried.push(...names);
    isReplica = (await primaryOf(at)) !== null;
    isDemoted = copies !== undefined;
    if (!isDemoted) return;
    const summary =
      `${server} started as a replica of ${copies}${isReplica ? '' : ', and was made the primary again'}. ` +
      'Remove `replicaof` from its start command and its files: it replaces its data at each start.';
    verdict.harms.push({ key: 'run/not-saved', summary });
  });

  await askServer(`whether ${server} has its keys`, async (at) => {
    if ((isReplica && !isDemoted) || isPlanned(start, 'keys')) return;
    const answer = await (last ? compareKeys(start, last, at, tools) : compareWithFiles(start, before, at, tools));
    isWhole = answer?.is === 'clear';
    if (answer === null) verdict.notes.push(`Not checked: whether ${server} has loaded all data in its files.`);
    else if (!isWhole) await reportKeys(server, answer, before, verdict, journal, tools);
    // Files don't say what a crash has lost.
    else if (last) verdict.checked = ['key-counts'];
  });

  if (live !== null)
    await askServer(`whether ${server} has its settings`, async (at) => {
      // Saving replaces the files, which may be the only copy.
      if (isWhole || isReplica || before.copy)
        carried.push(...(await carryPersistence(start, live, at, tools)), ...(await carrySettings(start, live, at)));
      await saveLive(at, 'after', tools);
      // After a rewrite, the time of the file shows no edit, but its lines may.
      const started = before.byHand?.hasRewritten ? await runningStartOf(at, []) : null;
      const now = { live: await readLive(at), version: versionIn(await at.info()), started, original };
      const { harms, notes } = differencesAfter(start, { ...before, live }, now, journal.record.id);
      verdict.harms.push(...harms);
      verdict.notes.push(...notes);
    });
  if (carried.length > 0)
    verdict.notes.push(
      `${server} had this only in memory, so it was set again: ${listed(carried)}. ` +
        'Add it to its configuration, or the next restart loses it.',
    );

  const isForApp = before.tookApp ?? (!isReplica && tools.target.credentials.password !== null);
  if (isForApp && !start.mayLockOut && (await takesApp(server, tools)) === false) {
    const next =
      live === null ? 'See why: rediscue diagnose' : `To let it in again: rediscue undo ${journal.record.id}`;
    verdict.harms.push({ key: 'run/new-errors', summary: `${server} refuses the credentials of your app. ${next}` });
  }
  if (verdict.harms.length === 0)
    await ask('whether all your apps can log in', async () => {
      const { harms, notes } = await findRefusedApps(start, tools);
      verdict.harms.push(...harms);
      verdict.notes.push(...notes);
    });
  // A run that changes passwords checks the logins after its last step.
  if (!start.mayLockOut && !changesPasswords(journal.record) && verdict.harms.length === 0)
    await askServer('whether your app logs in again', async (at) => {
      const clients = { hosts: before.appHosts ?? [], earlier: before.refusedEarlier ?? [] };
      const { harms, notes } = await refusedClients(start, clients, at, tools);
      verdict.harms.push(...harms);
      verdict.notes.push(...notes);
    });
  if (before.waiting?.length && !isReplica && !start.mayLockOut && verdict.harms.length === 0)
    await askServer('whether your workers are back', async (at) =>
      verdict.notes.push(...(await missingWorkers(before.waiting ?? [], at, tools))),
    );
  if (isWhole && verdict.harms.length === 0) for (const each of before.spare) letExpire(join(tools.folder, each));
  if (journal.record.copies.length === 0) verdict.notes.push(...(await lastingCopies(tools)));
  return verdict;
}

function lockedOut({ server, mayLockOut }: PlannedStart, notes: readonly string[], id: string): Verdict {
  const summary =
    `${server} runs, but refuses the credentials of your app. Set REDIS_ADMIN_URL to a user or password that its ` +
    `configuration has, and let the app in again: rediscue undo ${id}`;
  return {
    harms: mayLockOut ? [] : [{ key: 'run/new-errors', summary }],
    notes: [...notes, `Not checked: whether ${server} has its keys. Nobody can log in to it.`],
  };
}

/** The result of the run then has the command that adds the missing keys. */
async function reportKeys(
  server: string,
  { is, text, keys }: DataAnswer,
  before: Before,
  verdict: Verdict,
  journal: Journal,
  tools: Tools,
): Promise<void> {
  if (is === 'lost') verdict.harms.push({ key: 'run/keys-lost', summary: `${text}.` });
  else verdict.notes.push(`Not checked: whether your app has deleted the missing keys. ${text}.`);
  const copy = await newestCopy(before, keys, tools);
  if (copy === null) {
    if (is === 'lost') verdict.notes.push(`There is no copy. Copy the data folder of ${server} now, before it saves.`);
    return;
  }
  const file = relative(tools.project, join(tools.folder, copy.file));
  const restore = await restoreCommand(file, { server, by: 'stopping' }, null, journal.record.named, tools);
  journal.write({ event: 'copied', server, keys, file, ...restore });
  if (is === 'lost' && !copy.isLatest) verdict.notes.push('That copy lacks the writes of the last seconds.');
}
