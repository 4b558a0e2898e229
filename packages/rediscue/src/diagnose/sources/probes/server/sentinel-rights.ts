import type { FactData } from '../../../../facts/index.ts';
import { type ClientLine, type Command, parseClientList, text } from '../../../../redis/index.ts';
import { helloChannel } from '../hellos.ts';
import { answer, type Outcome } from './question.ts';
import type { ServerView } from './server-view.ts';

type Ask = (commands: readonly Command[]) => Promise<Outcome[]>;
type SentinelUser = NonNullable<FactData<'acl'>['sentinelUsers']>[number];

/** What Sentinels send to fail over, by the ACL rule that allows it. */
const commandsByRule: readonly (readonly [string, Command])[] = [
  ['+slaveof', ['SLAVEOF', 'NO', 'ONE']],
  ['+multi', ['MULTI']],
  ['+exec', ['EXEC']],
  ['+config|rewrite', ['CONFIG', 'REWRITE']],
  ['+client|kill', ['CLIENT', 'KILL', 'TYPE', 'normal']],
  ['+ping', ['PING']],
  ['+info', ['INFO']],
  ['+subscribe', ['SUBSCRIBE', helloChannel]],
];
const maxUsers = 4;
const maxSubscribers = 1000;

/** The users of the Sentinels that are connected to this server, and what they are refused. Nothing is run. */
export async function askSentinelRights(ask: Ask, server: ServerView): Promise<SentinelUser[]> {
  const idsByUser = new Map<string, Set<string>>();
  for (const { name, user } of server.clientLines ?? (await listSubscribers(ask, server))) {
    const id = /^sentinel-([0-9a-f]{8})-(?:cmd|pubsub)$/.exec(name)?.[1];
    if (id !== undefined && user !== '') idsByUser.set(user, (idsByUser.get(user) ?? new Set()).add(id));
  }
  const users: SentinelUser[] = [];
  for (const [name, ids] of idsByUser) {
    const isAsked = users.length < maxUsers && server.isAtLeast('7.0') !== false;
    users.push({ name, ids: [...ids], lacks: isAsked ? await findLackingRules(name, ask) : null });
  }
  return users;
}

/** For a server with too many connections to list them all. Each Sentinel has a subscription. */
async function listSubscribers(ask: Ask, server: ServerView): Promise<readonly ClientLine[]> {
  const { name, kind } = server.target.fact;
  const isLeftOut = server.context.get('clients', server.subject, name)?.state === 'not-asked';
  const count = server.number('pubsub_clients') ?? server.number('connected_clients');
  if (kind !== 'sentinel' || !isLeftOut || count === undefined || count > maxSubscribers) return [];
  const [reply] = await ask([['CLIENT', 'LIST', 'TYPE', 'pubsub']]);
  const listed = answer(reply, (each) => parseClientList(each));
  return listed.state === 'ok' ? listed.value : [];
}

/** Null if the server doesn't say. */
async function findLackingRules(user: string, ask: Ask): Promise<string[] | null> {
  const askDry = async (commands: readonly Command[]) =>
    (await ask(commands.map((command) => ['ACL', 'DRYRUN', user, ...command]))).map((each) => answer(each, text));
  // One refusal in the server's log is enough.
  const [trial] = await askDry([['PING']]);
  if (trial?.state !== 'ok') return null;
  const replies = await askDry(commandsByRule.map(([, command]) => command));
  return commandsByRule.flatMap(([rule], index) => {
    const reply = replies[index];
    // An error, as for a renamed command, says nothing about the rights.
    if (reply?.state !== 'ok' || reply.value === 'OK') return [];
    return reply.value.includes(helloChannel) ? `&${helloChannel}` : rule;
  });
}
