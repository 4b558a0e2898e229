import { join } from 'node:path';
import { z } from 'zod';
import { bytesOf } from '../../../common/files/bytes-of.ts';
import { text } from '../../../redis/index.ts';
import { exactRules, rightsOf, rightsText } from '../../acl/index.ts';
import { passwordsIn } from '../../acl/storage.ts';
import { runErrors } from '../../contract/errors.ts';
import { defineOperation, losesNothing } from '../../plan/operation.ts';
import { logIn } from '../../restart/login.ts';
import { setUser } from '../../runners/processes/live-settings.ts';
import { noteStart } from '../../saving/arguments.ts';
import { save, saveForStep } from '../../saving/save.ts';
import { replacedAhead } from '../../saving/users.ts';
import { redisCli } from '../../servers/by-hand.ts';
import { hashOf } from '../../servers/credentials.ts';
import { writePrivately } from '../../servers/private-file.ts';
import { primaryOf } from '../../servers/role.ts';
import type { RunServer } from '../../servers/server.ts';
import { steadily } from '../../servers/steadily.ts';
import type { Tools } from '../../servers/tools.ts';
import { RightsInput } from '../set-rights.ts';
import { appUser, memberTakesApp, rejection } from './app-login.ts';

const Input = z.object({
  server: z.string(),
  user: z.string(),
  /** Those that it has on the primary. Null: the replica has this user, which keeps its rights and passwords. */
  rights: RightsInput.nullable(),
  /** The primary, if it has this user only in memory. After a restart, it would be the replica that lacks it. */
  unsavedOn: z.string().exactOptional(),
});
type Input = z.infer<typeof Input>;

interface User {
  /** As ACL LIST has it. */
  line: string;
  /** The same, in an order that a restart doesn't change. */
  state: string;
}

/** It has digests of passwords, so it is in a private file, and not in the journal. */
interface Kept {
  before: User | null;
  after?: User | null;
}

/** Lets the app log in to a replica that is about to become the primary. Redis doesn't replicate users. */
export const copyUser = defineOperation('copy-user', Input, {
  describe: ({ server, user, rights, unsavedOn }) => ({
    title: rights === null ? `Let the user ${user} log in to ${server}` : `Create your app's user ${user} on ${server}`,
    changes: [
      { what: user, from: null, to: `${rights ? rightsText(rights) : 'on'}, with your app's password` },
      ...(unsavedOn
        ? [{ what: `${user} on ${unsavedOn}`, from: 'only in memory', to: 'saved, also after an undo' }]
        : []),
    ],
    effect: 'safe',
    undo: rights === null ? `Set ${user} on ${server} back` : `Delete the user ${user} on ${server}`,
    commands: [redisCli(server, 'ACL', 'SETUSER', user, ...rulesFor(rights), '>PASSWORD')],
    seconds: 1,
  }),
  loses: losesNothing,
  foresee: async ({ server, user, unsavedOn }, tools, way) => [
    ...(await replacedAhead(await tools.server(server), [user])),
    ...(unsavedOn && way === 'do' ? await replacedAhead(await tools.server(unsavedOn), [user]) : []),
  ],
  observe: async (input, tools) => {
    const { server, user, rights } = input;
    const [kept, now] = [keptFor(input, tools), await steadily(server, tools, (at) => userOn(at, user))];
    const changed = { is: 'changed', what: `somebody has changed ${user} on ${server} meanwhile` } as const;
    if (kept === null) return (now === null) === (rights === null) ? changed : { is: 'before' };
    if (now?.state === kept.before?.state) return { is: 'before' };
    if (kept.after === undefined) return { is: 'unknown' };
    return now?.state === kept.after?.state ? { is: 'after' } : changed;
  },
  // The user may have been changed, and not be saved yet.
  isRepeatable: true,
  do: async (input, tools) => {
    const { server, user, rights, unsavedOn } = input;
    const { password } = tools.target.credentials;
    if (password === null || appUser(tools) !== user)
      throw runErrors.notPossible({ why: `the target no longer has the password of ${user}`, instead: null });
    const at = await tools.server(server);
    await noteStart(at, tools.folder);
    const { before } = keptFor(input, tools) ?? { before: await userOn(at, user) };
    const keep = (kept: Kept) => writePrivately(tools.folder, fileFor(input), JSON.stringify(kept));
    keep({ before });
    await at.call('ACL', 'SETUSER', user, ...rulesFor(rights), `#${hashOf(password)}`);
    keep({ before, after: await userOn(at, user) });
    const saved = await saveForStep(at, [`user ${user}`], tools.folder);
    const done = `${server} accepts ${user}${saved.text}`;
    if (unsavedOn === undefined) return { ...saved, text: done };
    const [left] = (await save(await tools.server(unsavedOn), [`user ${user}`], tools.folder)).unsaved;
    const onPrimary = left ? `has it only until it restarts: ${left.why}` : 'has saved it, too';
    return { ...saved, text: `${done}. ${unsavedOn} ${onPrimary}` };
  },
  check: async ({ server }, tools) =>
    (await memberTakesApp(server, tools)) === false ? rejection(server, tools) : null,
  undo: async (input, tools) => {
    const { server, user } = input;
    const kept = keptFor(input, tools);
    if (kept === null) return 'It had no effect';
    const own = await tools.server(server);
    // A user that deletes itself can't save that. The server may need no password at all.
    const isOwn = kept.before === null && text(await own.call('ACL', 'WHOAMI')) === user;
    const open = isOwn ? await logIn(server, { username: null, password: null }, tools) : null;
    using _ = { [Symbol.dispose]: () => open?.connection.close() };
    const at = open ?? own;
    const stays = (why: string) => runErrors.notPossible({ why: `${user} stays on ${server}${why}`, instead: null });
    if ((await primaryOf(at)) === null) throw stays(', which is still a primary');
    if (kept.before !== null) await setUser(at, kept.before.line, true);
    else if (isOwn && open === null) throw stays('. Set REDIS_ADMIN_URL, and undo again');
    else await at.call('ACL', 'DELUSER', user);
    const saved = await saveForStep(at, [`user ${user}`], tools.folder);
    return { ...saved, text: `${user} on ${server} is ${kept.before === null ? 'deleted' : 'as before'}${saved.text}` };
  },
});

const rulesFor = (rights: Input['rights']): string[] => (rights === null ? ['on'] : exactRules(rights, null));

const fileFor = ({ server }: Input): string => `user-${server.replace(/\W/g, '-')}.json`;

function keptFor(input: Input, { folder }: Tools): Kept | null {
  const content = folder === '' ? null : bytesOf(join(folder, fileFor(input)));
  return content === null ? null : (JSON.parse(content.toString()) as Kept);
}

async function userOn(at: RunServer, user: string): Promise<User | null> {
  const line = (await at.list('ACL', 'LIST')).find((each) => each.startsWith(`user ${user} `));
  const rights = await rightsOf(at, user);
  return line && rights ? { line, state: `${rightsText(rights)} ${passwordsIn(line.split(' '))}` } : null;
}
