import { setTimeout as sleep } from 'node:timers/promises';
import { clientHost } from '../../../common/network/address.ts';
import type { Fixable, Result } from '../../plan/operation.ts';
import type { RunServers } from '../../servers/server.ts';
import type { Tools } from '../../servers/tools.ts';
import { connectionsOf, type Mark, savedMark } from '../../servers/user-connections.ts';
import { OldPasswords } from './old-passwords.ts';
import type { Patience } from './patience.ts';
import { type Edit, lacksNew, type NewPasswords, noteAsked, saveOrEdit, unsavedText } from './saved-by-hand.ts';
import { type Trial, tryWithout } from './try-without.ts';
import { waitForClients } from './wait-for-clients.ts';
import { together, usersText } from './words.ts';

interface WithdrawalRequest extends Patience, NewPasswords {
  servers: readonly string[];
  needsClient: boolean;
  isForced: boolean;
}

/** How a try ended: hosts of clients, by what they did. */
export interface TrialResult {
  /** Came back with the new password. */
  moved: string[];
  /** Have not come back yet, after their connections were closed. */
  away: string[];
  /** Came back with an old password. */
  refused: string[];
  /** Were connected before the new password was there, and still are. */
  older: string[];
  /** Why a server forgets the new password when it restarts; empty if none does. */
  notSaved: string;
}

const nobody: TrialResult = { moved: [], away: [], refused: [], older: [], notSaved: '' };

/** Clients that were refused have tried again by then. */
const settledMs = 1000;
/** Each try refuses somebody who connects for each request: the next one is later each time, up to this. */
const maxPauseMs = 30_000;

/**
 * Waits until all clients have connected again, and then tries whether they can do without the old passwords. If one
 * can't, it has time until `waitMs` is over. Then both passwords stay valid, and the failure names it.
 */
export async function withdrawOld(given: WithdrawalRequest, group: RunServers, tools: Tools): Promise<Result> {
  const { servers: names, users, waitMs, closesOlder, isForced } = given;
  const { signal } = tools;
  const until = performance.now() + waitMs;
  const old = new OldPasswords(tools.folder);
  const marks = new Map<string, Mark>();
  for (const name of names) {
    const at = await group.get(name);
    if (old.isTrying) await old.restore(at);
    marks.set(name, closesOlder ? { run: '', id: 0 } : await savedMark(tools.folder, at));
  }
  old.isTrying = false;
  const proven = new Map<string, Set<number>>();
  const strangers = new Set<string>();
  let late: Pick<Parameters<typeof waitForClients>[2], 'late' | 'gone'> = { late: new Map(), gone: new Set() };
  let refused: readonly string[] = [];
  for (let pauseMs = settledMs; ; pauseMs = Math.min(2 * pauseMs, maxPauseMs)) {
    const awaited = { marks, ...late, needsClient: given.needsClient && !closesOlder };
    const { older, isLonely } = await waitForClients(group, users, awaited, until, strangers, tools);
    if (older.length > 0) return refused.length > 0 ? refusedBy(refused) : notBack(older);
    if (isLonely) return noClient(users);
    const blocked = await unsavedStop(given, group, tools);
    if (blocked !== null) return blocked;
    tools.progress('Closing older connections, and watching who comes back');
    const trial = await tryWithout({ group, names, users, old, proven, strangers, isForced, signal });
    if (trial.refused.length === 0) return await finished(trial, given, group, old, tools);
    refused = trial.refused;
    const leftMs = until - performance.now();
    if (leftMs < 0) return refusedBy(refused);
    tools.progress(`${together(refused)} still ${refused.length === 1 ? 'uses' : 'use'} the old password`);
    await sleep(Math.max(settledMs, Math.min(pauseMs, leftMs)), undefined, { signal });
    late = await connectionsFrom(refused, names, users, group);
  }
}

/** Stops the run while a server would forget the new password. An intruder is locked out all the same. */
async function unsavedStop(given: WithdrawalRequest, group: RunServers, tools: Tools): Promise<Result | null> {
  if (given.isForced) return null;
  const edits: Edit[] = [];
  for (const name of given.servers) {
    const at = await group.get(name);
    const open = (await saveOrEdit(at, given, tools)).edits.filter(lacksNew);
    if (open.length > 0) await noteAsked(tools.folder, at);
    edits.push(...open);
  }
  const unsaved = unsavedText(edits);
  return unsaved === null ? null : { text: '', failure: unsaved, unsaved, data: { ...nobody, edits } };
}

/** What has to change before another try makes sense. */
async function connectionsFrom(
  hosts: readonly string[],
  names: readonly string[],
  users: readonly string[],
  group: RunServers,
) {
  const late = new Map<string, Set<number>>();
  const gone = new Set(hosts);
  for (const name of names)
    for (const { id, address } of await connectionsOf(await group.get(name), users)) {
      const host = clientHost(address);
      if (!hosts.includes(host)) continue;
      gone.delete(host);
      const key = `${name} ${host}`;
      late.set(key, (late.get(key) ?? new Set()).add(id));
    }
  return { late, gone };
}

const stopped = (failure: string, seen: Partial<TrialResult> | Pick<Fixable, 'fault'>): Result => ({
  text: '',
  failure,
  data: { ...nobody, ...seen },
});

function noClient(users: readonly string[]): Result {
  const fault = `no client of ${usersText(users)} has connected yet`;
  return stopped(`${fault}, so both passwords are valid`, { fault });
}

const refusedBy = (hosts: readonly string[]): Result =>
  stopped(
    `${together(hosts)} still ${hosts.length === 1 ? 'uses' : 'use'} the old password, so both are valid. ` +
      `Give ${hosts.length === 1 ? 'it' : 'them'} the new one, and continue`,
    { refused: [...hosts] },
  );

const notBack = (hosts: readonly string[]): Result =>
  stopped(
    `${together(hosts)} ${hosts.length === 1 ? "hasn't" : "haven't"} connected again and may still have the old ` +
      `password, so both are valid. Restart ${hosts.length === 1 ? 'it' : 'them'}, and continue`,
    { older: [...hosts] },
  );

/** Only now the servers have it in their files: before, a restart would have made the old passwords valid again. */
async function finished(
  { back, away }: Trial,
  given: WithdrawalRequest,
  group: RunServers,
  old: OldPasswords,
  tools: Tools,
): Promise<Result> {
  let notSaved = '';
  const edits: Edit[] = [];
  for (const name of given.servers) {
    const saving = await saveOrEdit(await group.get(name), given, tools);
    notSaved = saving.text || notSaved;
    edits.push(...saving.edits);
  }
  old.isTrying = false;
  const present = back.length === 0 ? 'no client was connected' : `clients on ${together(back)} use the new one`;
  const absent =
    away.length === 0 ? '' : `. ${together(away)} ${away.length === 1 ? "hasn't" : "haven't"} come back yet`;
  return {
    text: `${present}${absent}${notSaved}`,
    data: { ...nobody, moved: back, away, notSaved },
    unsaved: unsavedText(edits),
  };
}
