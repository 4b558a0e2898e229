import { existsSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { namedFields, text } from '../../redis/index.ts';
import { onlyCopyOn } from '../harms/only-copy.ts';
import { ofOtherTarget } from '../harms/other-target.ts';
import { restoreCommand } from '../harms/restore-command.ts';
import type { Journal } from '../journal/journal.ts';
import { lossOf } from '../operations/bind.ts';
import type { AtRisk, Operation, Way } from '../plan/operation.ts';
import { isRefusedLogin } from '../restart/login.ts';
import { type Held, heldBy, heldText } from '../runners/processes/held.ts';
import { isListening } from '../servers/answers.ts';
import { loginOptions } from '../servers/by-hand.ts';
import { isOfServer, unlessAway } from '../servers/reading.ts';
import { primaryOf } from '../servers/role.ts';
import type { RunServer } from '../servers/server.ts';
import { saveSnapshot } from '../servers/snapshot.ts';
import type { Tools } from '../servers/tools.ts';
import { PrimaryCopy } from './primary-copy.ts';

const notAsked: Held = { keys: null, expiring: 0 };

/** Keys that a step would take away couldn't be saved. `waiver`: the command that goes on without a copy. */
export class NotCopied extends Error {
  readonly waiver: string;

  constructor(why: string, waiver: string) {
    super(why);
    this.waiver = waiver;
  }
}

/** For a plan: whose keys would be saved, as the servers are now. */
export async function copiesAhead(operations: readonly Operation[], way: Way, tools: Tools): Promise<string[]> {
  const notes = new Set<string>();
  for (const operation of operations)
    for (const risk of risksOf(operation, way)) {
      await using other = 'isUp' in risk ? await ofOtherTarget(risk.server, tools) : null;
      const held = await heldOrDown(risk, other ?? tools);
      if (held === null || held === 'down') continue;
      const then =
        held === notAsked
          ? "It can't be asked for a copy, so the run stops before that"
          : "A copy is saved first, in the run's folder";
      const isPrimary = held !== notAsked && (await primaryOf(await (other ?? tools).server(risk.server))) === null;
      notes.add(
        isPrimary && 'isUp' in risk
          ? `${risk.server} is no replica any more, and keeps ${heldText(held)}. ${then}.`
          : `${risk.server} may lose ${heldText(held)} ${causeOf(risk)}. ${then}.`,
      );
    }
  return [...notes];
}

/** The copies for one step. Those of primaries get all later writes, until the step has ended. */
export interface SavedFirst extends AsyncDisposable {
  /** Does the step's work, once the copies have all writes until now. Throws `NotCopied`. */
  around<Result>(work: () => Promise<Result>): Promise<Result>;
}

/**
 * Saves the keys that a step may remove or replace, and writes into the journal where they are, or that they are lost.
 * Throws `NotCopied`.
 */
export async function saveFirst(journal: Journal, operation: Operation, way: Way, tools: Tools): Promise<SavedFirst> {
  const { isWaived = false, start } = lossOf(operation, way);
  const lost: string[] = [];
  const primaries: { risk: AtRisk; held: Held; copy: PrimaryCopy }[] = [];
  let hasBegun = false;
  const noteLostWrites = ({ server }: AtRisk): void =>
    journal.write({ event: 'lost', what: `writes to ${server} after its copy` });
  const dispose = async (): Promise<void> => {
    for (const { risk, copy } of primaries) {
      const { isWhole } = copy;
      await copy[Symbol.asyncDispose]();
      if (isWhole && !copy.isWhole && hasBegun) noteLostWrites(risk);
    }
  };
  const throwUnlessWaived = (error: unknown, risk: AtRisk, held: Held): void => {
    if (tools.signal.aborted || !isOfServer(error)) throw error;
    if (isWaived || tools.acceptsDataLoss) return;
    throw new NotCopied(
      `${risk.server} may lose ${heldText(held)} ${causeOf(risk)}, and no copy can be saved: ` +
        (error as Error).message +
        ('isUp' in risk ? `. ${wayToReplica(error)}` : ''),
      `rediscue ${way === 'do' ? 'run resume' : 'undo'} ${journal.record.id} --accept-data-loss`,
    );
  };
  const closeCopies = async (): Promise<void> => {
    for (const { risk, held, copy } of primaries) {
      await copy.close({ isStopping: risk.by !== 'copying' }).catch((error: unknown) => {
        throwUnlessWaived(error, risk, held);
        copy.isWhole = false;
      });
      if (!copy.isWhole) noteLostWrites(risk);
    }
    hasBegun = true;
  };
  try {
    for (const risk of risksOf(operation, way)) {
      const { server } = risk;
      // One that is declared as up isn't followed, so nothing needs this connection later.
      await using other = 'isUp' in risk ? await ofOtherTarget(server, tools) : null;
      const own = other ?? tools;
      const held = await heldOrDown(risk, own);
      if (held === null) continue;
      if (held === 'down') {
        // An interrupted step has stopped it, or it never came up.
        const isRestart = risk.by === 'copying' && risk.source === null;
        if (!isRestart) lost.push(`any keys that only ${server} had (it couldn't be asked)`);
        continue;
      }
      const path = newCopyFile(server, way, own);
      let copy: PrimaryCopy | null = null;
      try {
        const at = await own.server(server);
        const primary = await primaryOf(at);
        if (primary === null && !('isUp' in risk)) copy = new PrimaryCopy(at, path, own);
        tools.progress(`Saving ${heldText(held)} of ${server}`);
        const keys = await (copy?.save() ?? saveSnapshot(server, path, own));
        const file = relative(own.project, path);
        // A replica may know its primary by a name that only containers resolve.
        const writable = 'isUp' in risk ? (start?.server ?? primary) : primary;
        const restore = await restoreCommand(file, risk, writable, journal.record.named, tools);
        journal.write({ event: 'copied', server, file, keys, ...restore, login: loginOptions(server, own.target) });
        if (copy !== null) primaries.push({ risk, held, copy });
      } catch (error) {
        await copy?.[Symbol.asyncDispose]();
        rmSync(path, { force: true });
        throwUnlessWaived(error, risk, held);
        lost.push(`${held.keys === null ? 'the keys' : heldText(held)} that ${server} had (no copy could be saved)`);
      }
    }
    for (const what of lost) journal.write({ event: 'lost', what });
    return { around: (work) => closeCopies().then(work).finally(dispose), [Symbol.asyncDispose]: dispose };
  } catch (error) {
    await dispose();
    throw error;
  }
}

/** A replica in a container hangs in each lookup of its stopped primary's name, if DNS is slow. */
const wayToReplica = (error: unknown): string =>
  isRefusedLogin(error)
    ? 'Set REDIS_REPLICA_URL to its URL, with its password'
    : 'To keep its keys there, send it `REPLICAOF NO ONE` first';

function risksOf(operation: Operation, way: Way): readonly AtRisk[] {
  const { keys } = lossOf(operation, way);
  return typeof keys === 'string' ? [] : keys;
}

const causeOf = (risk: AtRisk): string =>
  risk.by === 'copying' ? `when it copies ${risk.source ?? 'its primary'}` : 'when it stops';

/** A server that hangs or refuses the login still has its keys. */
async function heldOrDown(risk: AtRisk, tools: Tools): Promise<Held | 'down' | null> {
  const held = await atStake(risk, tools).catch(unlessAway(notAsked, tools));
  return held === notAsked && !('isUp' in risk) && !(await isListening(risk.server, tools)) ? 'down' : held;
}

/** The keys of a server, unless all of them are known to survive the step; then null. */
async function atStake(risk: AtRisk, tools: Tools): Promise<Held | null> {
  const at = await tools.server(risk.server);
  const info = await at.info();
  const link = info.get('master_link_status');
  // Its primary has all that it has.
  if (link === 'up') return null;
  if (risk.by === 'stopping' && (await savesOnStop(at, info))) return null;
  // A replica that was detached since the plan keeps its keys, but only a copy brings them back to the app's server.
  if (risk.by === 'copying' && link === undefined && risk.source === null && !('isUp' in risk)) return null;
  if (risk.by === 'copying' && link !== undefined && risk.source !== null) {
    const only = await onlyCopyOn({ server: risk.server, primary: risk.source }, tools).catch(
      unlessAway('unknown', tools),
    );
    if (only === null) return null;
  }
  const held = await heldBy(at);
  return held.keys === 0 ? null : held;
}

async function savesOnStop(at: RunServer, info: ReadonlyMap<string, string>): Promise<boolean> {
  if (info.get('aof_enabled') === '1') return info.get('aof_last_write_status') !== 'err';
  const [reply = null] = await at.all([['CONFIG', 'GET', 'save']]);
  return Boolean(text(namedFields(reply)?.get('save'))) && info.get('rdb_last_bgsave_status') !== 'err';
}

function newCopyFile(server: string, way: Way, tools: Tools): string {
  const name = `before-${way === 'do' ? 'run' : 'undo'}-${server.replace(/\W+/g, '-')}`;
  let file = join(tools.folder, `${name}.rdb`);
  // The copy of an earlier attempt may have keys that are gone by now.
  for (let number = 2; existsSync(file); number += 1) file = join(tools.folder, `${name}-${number}.rdb`);
  return file;
}
