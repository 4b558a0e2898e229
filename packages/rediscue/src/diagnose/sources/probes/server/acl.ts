import {
  parseAclGetUser,
  parseAclList,
  parseAclLog,
  parseAclUser,
  parseAclUserNames,
  parseCommandCategories,
} from '../../../../redis/index.ts';
import { isOwnLoginTest, withoutOurDoing } from './own-traces.ts';
import { answer, defineServerProbe, type Question } from './question.ts';
import { askSentinelRights } from './sentinel-rights.ts';

/** Limit for the commands whose categories are requested. Few different ones are refused. */
const maxCommands = 16;
/** Users that are asked for. ACL LIST writes the rules of all at once, and everybody else waits meanwhile. */
const maxUsers = 200;
const usersAtOnce = 5;

type Complete = NonNullable<Question<'acl'>['complete']>;
type Ask = Parameters<Complete>[1];
type Fact = Parameters<Complete>[0];

/** Adds the categories of refused commands, to see whether a rule such as `+@scripting` concerns them. */
async function withCategories(fact: Fact, ask: Ask): Promise<Fact> {
  const refused =
    fact.log.state === 'ok'
      ? fact.log.value.filter(({ reason }) => reason === 'command').map(({ object }) => object)
      : [];
  if (refused.length === 0) return fact;
  const [reply] = await ask([['COMMAND', 'INFO', ...[...new Set(refused)].slice(0, maxCommands)]]);
  const categories = answer(reply, parseCommandCategories);
  return categories.state === 'ok' ? { ...fact, categories: categories.value } : fact;
}

/** The rules of each user, a few at a time. A user who may not ask for the names may still get the list. */
async function withRules(fact: Fact, ask: Ask): Promise<Fact> {
  if (fact.users.state !== 'ok') {
    const [reply] = await ask([['ACL', 'LIST']]);
    return { ...fact, users: answer(reply, parseAclList) };
  }
  const names = fact.users.value.map(({ name }) => name);
  const asked = [...new Set([...names.filter((name) => name === 'default'), ...names])].slice(0, maxUsers);
  const users: (typeof fact.users)['value'] = [];
  for (let from = 0; from < asked.length; from += usersAtOnce) {
    const some = asked.slice(from, from + usersAtOnce);
    const replies = await ask(some.map((name) => ['ACL', 'GETUSER', name]));
    for (const [index, name] of some.entries()) {
      const user = answer(replies[index], (reply) => parseAclUser(name, reply));
      if (user.state === 'ok') users.push(user.value);
      else if (user.state !== 'failed') return { ...fact, users: user };
    }
  }
  const usersLeftOut = names.length - asked.length;
  return { ...fact, users: { state: 'ok', value: users }, ...(usersLeftOut > 0 && { usersLeftOut }) };
}

/** Rules of the application's user, all users, and refused commands. WHOAMI was sent together with INFO. */
export const acl = defineServerProbe({
  id: 'acl',
  since: '6.0',
  permission: '+acl|whoami +acl|getuser +acl|users +acl|log +acl|dryrun',
  cost: `O(1) for each of at most ${maxUsers} users, 100 entries of the log, and 9 commands for the Sentinels' user`,
  commands: (server) => [
    ['ACL', 'GETUSER', server.user],
    ['ACL', 'USERS'],
    ['ACL', 'LOG', '100'],
  ],
  read: ([getUser, users, log], server) => ({
    whoami: server.whoami,
    self: answer(getUser, (reply) => parseAclGetUser(reply) ?? undefined),
    users: answer(users, parseAclUserNames),
    log: answer(log, (reply) => {
      const lines = parseAclLog(reply)?.filter((line) => !isOwnLoginTest(line));
      return lines && withoutOurDoing(lines, server).map(({ clientName: _name, context: _context, ...entry }) => entry);
    }),
    categories: {},
  }),
  complete: async (fact, ask, server) => {
    const whole = await withCategories(await withRules(fact, ask), ask);
    const sentinelUsers = await askSentinelRights(ask, server);
    return sentinelUsers.length === 0 ? whole : { ...whole, sentinelUsers };
  },
});
