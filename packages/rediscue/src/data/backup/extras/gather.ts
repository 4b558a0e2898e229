import { isRediscueError } from '../../../common/errors/errors.ts';
import { jsonText } from '../../../common/values/json.ts';
import { type OpenedServer, openAny, openServer } from '../../../diagnose/sources/probes/open-server.ts';
import { withoutArguments } from '../../../redis/errors/reply.ts';
import {
  type Command,
  type ConnectionLost,
  namedFields,
  parseSentinelPeers,
  parseSentinelReplicas,
  RedisError,
  type Reply,
  text,
} from '../../../redis/index.ts';
import type { Target } from '../../../redis/target/index.ts';
import type { Extra } from '../format/manifest.ts';
import type { IndexDefinition } from '../indexes/create-command.ts';
import { createCommandOf } from '../indexes/create-command.ts';
import type { SourceGroup } from '../sources/find.ts';
import { configurationText } from './configuration.ts';

const answerMs = 5000;

/** Something that a server says about itself, for a backup. */
interface ServerAnswer {
  what: Extra['what'];
  /** The shard of a cluster that it belongs to; null if it belongs to all of them. */
  shard: number | null;
  server: string;
  /** As a file that a server reads; null without an answer. */
  text: Buffer | null;
  /** Why there is none. */
  why: string;
}

type Answer = Reply | ConnectionLost | Error;

/** The settings in a reply to SENTINEL MASTER that a sentinel.conf has. */
const settings = ['down-after-milliseconds', 'failover-timeout', 'parallel-syncs'];

/**
 * Formats a Sentinel's replies to MASTER, SLAVES and SENTINELS for a name as lines of a sentinel.conf, without the
 * password; null if it refused.
 */
function sentinelText(name: string, [primary, replicas, others]: readonly Reply[]): Buffer | null {
  const named = namedFields(primary);
  const value = (field: string) => text(named?.get(field));
  if (value('ip') === undefined || value('quorum') === undefined) return null;
  const lines = [
    `sentinel monitor ${name} ${value('ip')} ${value('port')} ${value('quorum')}`,
    ...settings.flatMap((setting) =>
      value(setting) === undefined ? [] : [`sentinel ${setting} ${name} ${value(setting)}`],
    ),
    ...(parseSentinelReplicas(replicas ?? null) ?? []).map(
      ({ host, port }) => `sentinel known-replica ${name} ${host} ${port}`,
    ),
    ...(parseSentinelPeers(others ?? null) ?? []).map(
      ({ host, port, runId }) => `sentinel known-sentinel ${name} ${host} ${port} ${runId}`,
    ),
  ];
  return Buffer.from(`${lines.join('\n')}\n`);
}

/** ACL LIST as an ACL file, with hashes for passwords; null for another reply. Key patterns may hold any bytes. */
function usersText(reply: Reply): Buffer | null {
  if (!Array.isArray(reply) || reply.length === 0) return null;
  return Buffer.concat(
    reply.flatMap((line) =>
      Buffer.isBuffer(line) || typeof line === 'string' ? [Buffer.from(line as string), Buffer.from('\n')] : [],
    ),
  );
}

/** Asks for what a server needs beside its data. That an account may not see it is an answer too. */
export async function gatherExtras(
  groups: readonly SourceGroup[],
  target: Target,
  signal: AbortSignal,
): Promise<ServerAnswer[]> {
  const found: ServerAnswer[] = [];
  for (const [shard, { candidates }] of groups.entries()) {
    // The primary comes last. It is the one that will have to be replaced, and its replicas may be set otherwise.
    const endpoint = candidates.at(-1)?.endpoint;
    if (endpoint === undefined) continue;
    const server = endpoint.subject;
    const open = () => openServer(endpoint, target, signal);
    const [users, settings] = await answers(
      open,
      [
        ['ACL', 'LIST'],
        ['CONFIG', 'GET', '*'],
      ],
      signal,
    );
    found.push({ what: 'acl', shard, server, text: usersText(users as Reply), why: whyNot(users) });
    found.push({
      what: 'configuration',
      shard,
      server,
      text: configurationText(settings as Reply),
      why: whyNot(settings),
    });
    // Every shard has all indexes.
    const indexes = shard === 0 ? await indexesText(open, signal) : null;
    if (indexes !== null) found.push({ what: 'indexes', shard: null, server, text: indexes, why: '' });
  }
  if (target.fact.kind === 'sentinel') {
    const name = target.fact.primaryName ?? 'mymaster';
    const view = await answers(
      () => openAny(target, signal),
      ['MASTER', 'SLAVES', 'SENTINELS'].map((question) => ['SENTINEL', question, name]),
      signal,
    );
    found.push({
      what: 'sentinel',
      shard: null,
      server: target.fact.name,
      text: sentinelText(name, view as Reply[]),
      why: whyNot(view[0]),
    });
  }
  signal.throwIfAborted();
  return found;
}

/** Null without search indexes, or if the user may not list them. */
async function indexesText(open: () => Promise<OpenedServer>, signal: AbortSignal): Promise<Buffer | null> {
  // An unknown command would count as an error of a client.
  const [known] = await answers(open, [['COMMAND', 'INFO', 'FT._LIST']], signal);
  if (Array.isArray(known) && known[0] === null) return null;
  const [listed] = await answers(open, [['FT._LIST']], signal);
  if (!Array.isArray(listed) || listed.length === 0) return null;
  const names = listed.map(String);
  const infos = await answers(
    open,
    names.map((name) => ['FT.INFO', name]),
    signal,
  );
  const definitions = names.map(
    (name, at): IndexDefinition => ({ name, command: createCommandOf(infos[at] as Reply) }),
  );
  return Buffer.from(jsonText(definitions));
}

/** The answer to each command, which may be why there is none. */
async function answers(
  open: () => Promise<OpenedServer>,
  commands: readonly Command[],
  signal: AbortSignal,
): Promise<Answer[]> {
  try {
    const { connection } = await open();
    try {
      return await connection.ask(commands, { timeoutMs: answerMs, signal });
    } finally {
      connection.close();
    }
  } catch (error) {
    if (!isRediscueError(error)) throw error;
    return commands.map(() => error);
  }
}

function whyNot(answer: Answer | undefined): string {
  if (answer instanceof RedisError) return withoutArguments(answer.text);
  return answer instanceof Error ? answer.message : 'the answer is invalid';
}
