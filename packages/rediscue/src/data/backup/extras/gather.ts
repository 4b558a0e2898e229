import { isRediscueError } from '../../../common/errors.ts';
import { type OpenedServer, openAny, openServer } from '../../../diagnose/probes/open-server.ts';
import { withoutArguments } from '../../../redis/errors/reply.ts';
import { type Command, type ConnectionLost, RedisError, type Reply } from '../../../redis/index.ts';
import type { Target } from '../../../redis/target/index.ts';
import type { Extra } from '../manifest.ts';
import type { SourceGroup } from '../sources/find.ts';
import { configurationText } from './configuration.ts';
import { sentinelText } from './sentinel-view.ts';
import { usersText } from './users.ts';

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
    const [users, settings] = await answers(
      () => openServer(endpoint, target, signal),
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
