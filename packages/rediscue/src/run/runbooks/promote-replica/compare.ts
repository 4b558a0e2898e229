import { isExplained } from '../../../diagnose/judge/causes/config/server-start.ts';
import { isUsable } from '../../../diagnose/judge/causes/live/reach.ts';
import { roleOf } from '../../../diagnose/judge/causes/live/topology.ts';
import type { EndpointView } from '../../../diagnose/judge/causes/view.ts';
import { rightsOf } from '../../acl/index.ts';
import { storageOf, storingServer } from '../../acl/storage.ts';
import { runErrors } from '../../contract/errors.ts';
import { notChecked } from '../../harms/answer.ts';
import {
  appUser,
  checkLogin,
  loginNotChecked,
  memberTakesApp,
  rejection,
  userByHand,
} from '../../operations/replication/app-login.ts';
import { copyUser } from '../../operations/replication/copy-user.ts';
import type { Operation } from '../../plan/operation.ts';
import type { Plan, Situation } from '../../plan/runbook.ts';
import { noteStart } from '../../saving/arguments.ts';
import { isOfServer } from '../../servers/reading.ts';
import type { Tools } from '../../servers/tools.ts';
import { differences } from './differences.ts';
import { acceptLoss, findLacking, lossOfKeys, type Successor } from './lacking-keys.ts';
import type { PromotionOptions } from './options.ts';

export interface Promotion extends Plan {
  successors: readonly Successor[];
  /** A replica that the user could name instead, if the chosen one lacks keys. */
  other?: string | undefined;
  /** The Sentinel that chooses among them, and its name for the primary. */
  chosenBy?: { server: string; name: string };
}

/**
 * Adds what the successors lack to a plan. Throws `run/not-possible` if it would lock out an app that works now, or
 * lose keys of a running primary.
 */
export async function compared(
  { successors, chosenBy, other, ...plan }: Promotion,
  { to, acceptsDataLoss }: PromotionOptions,
  situation: Situation,
): Promise<Plan> {
  const { target } = situation;
  const tools: Tools = { ...situation.tools, target, folder: '', acceptsDataLoss: false, acceptsErrors: false };
  const first: Operation[] = [];
  const checks: Operation[] = [];
  const [notes, caveats] = [[...(plan.notes ?? [])], [...(plan.caveats ?? [])]];
  const lacking = await findLacking(successors, situation);
  for (const why of lacking.values()) notes.push(lossOfKeys(why, acceptsDataLoss, { to, other }));
  const steps = lacking.size > 0 ? plan.operations.map(acceptLoss) : plan.operations;
  for (const { name, at, old } of successors) {
    if (at?.get('speak')?.state !== 'resp') {
      caveats.push(`${notChecked(`the users and settings of ${name}, which doesn't answer here`).why}.`);
      continue;
    }
    const takes = isUsable(at) || (await memberTakesApp(name, tools));
    if (takes === null) caveats.push(`${loginNotChecked(name).why}.`);
    if (old !== undefined && isUsable(old)) {
      if (takes === false) first.push(await userStep(old.subject, name, tools));
      caveats.push(...(await differences(old, at, tools)).map(({ why }) => `${why}.`));
      continue;
    }
    caveats.push(`${notChecked(`whether ${name} has all users and settings of the old primary`).why}.`);
    if (takes !== false) continue;
    // The app has no primary now, so this locks nobody out. Only the dead server knows the user's rights.
    notes.push(`${rejection(name, tools)}. Your app can't use it until you ${userByHand(tools)}.`);
    if (!chosenBy || checks.length === 0) checks.push(checkLogin(chosenBy ?? { server: name, name: null }));
  }
  return { ...plan, operations: [...first, ...steps, ...checks], notes, caveats };
}

async function userStep(primary: string, server: string, tools: Tools): Promise<Operation> {
  const user = appUser(tools);
  // A server is never opened to everybody.
  if (tools.target.credentials.password === null) throw lockedOut(server, tools);
  try {
    if ((await rightsOf(await tools.server(server), user)) !== null) return copyUser({ server, user, rights: null });
    const rights = await rightsOf(await tools.server(primary), user);
    const { saved } = await storageOf(await storingServer(await tools.server(primary)), user);
    const isUnsaved =
      saved === null || isExplained((await noteStart(await tools.server(primary), '')).start, `user ${user}`) === false;
    if (rights !== null) return copyUser({ server, user, rights, ...(isUnsaved && { unsavedOn: primary }) });
  } catch (error) {
    if (tools.signal.aborted || !isOfServer(error)) throw error;
  }
  throw lockedOut(server, tools);
}

const rejectsApp = (at: EndpointView): boolean => at.get('auth')?.outcome === 'rejected';

/** A diagnosis knows nothing about a replica that rejects the app. An administrator can find out. */
export async function withClosedReplicas(situation: Situation): Promise<Situation> {
  if (situation.target.admin === null || !situation.view.endpoints.some(rejectsApp)) return situation;
  const view = await situation.viewAsAdmin();
  // Then the app's credentials are wrong, and that primary must not be taken for dead.
  const isAppWrong = view.endpoints.some((at) => rejectsApp(at) && roleOf(at) === 'primary');
  return isAppWrong ? situation : { ...situation, view };
}

/** A server that lets nobody in doesn't say that it is a replica. Throws `run/not-possible` if it may be meant. */
export function refuseClosed(situation: Situation, to: string | null): void {
  const closed = situation.view.endpoints.find(
    (at) => rejectsApp(at) && roleOf(at) === undefined && [null, at.subject].includes(to),
  );
  if (closed !== undefined) throw lockedOut(closed.subject, situation);
}

const lockedOut = (server: string, tools: Pick<Tools, 'target'>) =>
  runErrors.notPossible({
    why: `${rejection(server, tools)}. Redis doesn't replicate users`,
    instead:
      tools.target.credentials.password === null
        ? `First ${userByHand(tools)}.`
        : 'Set REDIS_ADMIN_URL to an administrator of all servers, and run this again: the plan then copies the user ' +
          `from a running primary.\nOr ${userByHand(tools)}.`,
  });
