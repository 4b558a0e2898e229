import { z } from 'zod';
import { namedFields } from '../../redis/index.ts';
import { exactRules, losesAdministration, type Rights, rightsOf, rightsText } from '../acl/index.ts';
import { noteProgress, progressOn } from '../acl/progress.ts';
import { storageOf, storingServer } from '../acl/storage.ts';
import { runErrors } from '../contract/errors.ts';
import { defineOperation, type State } from '../plan/operation.ts';
import { noteStart } from '../saving/arguments.ts';
import { saveInMounted } from '../saving/mounted-users.ts';
import { save } from '../saving/save.ts';
import { usersUnsavedAhead } from '../saving/users.ts';
import { redisCli } from '../servers/by-hand.ts';
import { type RunServer, textsOf } from '../servers/server.ts';
import type { Tools } from '../servers/tools.ts';

export const RightsInput = z.object({ isOn: z.boolean(), rules: z.array(z.string()) });
const Input = z.object({
  server: z.string(),
  user: z.string(),
  /** Null: there is no such user yet. */
  from: RightsInput.nullable(),
  to: RightsInput,
  /** Its replicas that log in as this user and have no link: the new rights may let them in. */
  lockedOut: z.array(z.string()).exactOptional(),
});
type Input = z.infer<typeof Input>;

/** Changes what a user may do on one server. Its passwords stay. A later step saves it. */
export const setRights = defineOperation('set-rights', Input, {
  describe: ({ server, user, from, to }) => ({
    title: `${from === null ? 'Create the user' : 'Change the rights of'} ${user} on ${server}`,
    changes: [{ what: user, from: from === null ? null : rightsText(from), to: rightsText(to) }],
    effect: 'safe',
    undo: from === null ? `Delete the user ${user} on ${server}` : `Give ${user} its old rights on ${server}`,
    commands: [redisCli(server, 'ACL', 'SETUSER', user, ...exactRules(to, from))],
    seconds: 1,
  }),
  loses: ({ server: source, lockedOut = [] }, way) => ({
    keys: way === 'do' ? lockedOut.map((server) => ({ server, by: 'copying', source })) : 'stay',
  }),
  observe: async (input, tools) => stateOf(input, await rightsOf(await tools.server(input.server), input.user)),
  // The rights may have been changed back, and not be saved yet.
  isRepeatable: true,
  save: async (input, tools) => isInFile(await tools.server(input.server), input),
  do: async (input, tools) => {
    const { server, to } = input;
    const at = await tools.server(server);
    await noteStart(at, tools.folder);
    await set(at, input, to);
    noteProgress(tools, server, { changedAt: Date.now(), isSaved: false });
    return 'it has the new rights';
  },
  // Servers have users of their own.
  isAlone: true,
  foresee: async ({ server, user }, tools, way) =>
    way === 'undo' && progressOn(tools, server)?.isSaved ? usersUnsavedAhead(await tools.server(server), [user]) : [],
  objection: async ({ server, user, from }, tools) =>
    from === null ? null : losesAdministration(await tools.server(server), user, from),
  ownServers: ({ server }) => [server],
  undo: async (input, tools, wasInFile) => {
    const { server, user, from } = input;
    const at = await tools.server(server);
    if (from === null) await remove(at, user);
    else await set(at, input, from);
    // It has logged in while it was on.
    if (from?.isOn === false && input.to.isOn) await at.call('CLIENT', 'KILL', 'USER', user);
    // Whoever has saved the users or the settings since has saved this change, too.
    const isSaved = progressOn(tools, server)?.isSaved || (wasInFile === false && (await isInFile(at, input)));
    const failure = isSaved ? await saveAgain(at, user, tools) : null;
    const text = from === null ? 'it is deleted' : 'it has its old rights';
    return { text, failure: failure === null ? null : `${text}, but not after a restart: ${failure}` };
  },
});

/** Returns why it could not. */
async function saveAgain(at: RunServer, user: string, tools: Tools): Promise<string | null> {
  const mounted = progressOn(tools, at.name)?.mounted;
  if (mounted !== undefined) return saveInMounted(at, user, mounted);
  return (await save(at, [`user ${user}`], tools.folder)).unsaved[0]?.why ?? null;
}

const isInFile = async (at: RunServer, { user, to }: Input): Promise<boolean> =>
  (await storageOf(await storingServer(at), user)).saved?.rights === rightsText(to);

const stateOf = ({ server, user, from, to }: Input, now: Rights | null): State => {
  const text = now === null ? null : rightsText(now);
  if (text === rightsText(to)) return { is: 'after' };
  if (text === (from === null ? null : rightsText(from))) return { is: 'before' };
  return { is: 'changed', what: `somebody has changed ${user} on ${server} meanwhile` };
};

/** Throws `run/not-possible` if somebody else has changed the user. */
async function set(at: RunServer, input: Input, rights: Rights): Promise<void> {
  const now = await rightsOf(at, input.user);
  const state = stateOf(input, now);
  if (state.is === 'changed') throw runErrors.notPossible({ why: state.what, instead: null });
  await at.call('ACL', 'SETUSER', input.user, ...exactRules(rights, now));
}

/** A user that has got a password since then is in use. */
async function remove(at: RunServer, user: string): Promise<void> {
  const found = namedFields(await at.call('ACL', 'GETUSER', user));
  if (textsOf(found?.get('passwords')).length > 0 || textsOf(found?.get('flags')).includes('nopass'))
    throw runErrors.notPossible({ why: `${user} on ${at.name} has a password now, so it stays`, instead: null });
  await at.call('ACL', 'DELUSER', user);
}
