import type { CommandResult, FactData, ProbeName } from '../../../../facts/index.ts';
import { isUnknownCommand, withoutArguments } from '../../../../redis/errors/reply.ts';
import { type Command, ConnectionLost, RedisError, type Reply } from '../../../../redis/index.ts';
import type { ServerView } from './server-view.ts';

/** Why a question was not sent to this server. */
export class NotAsked {
  readonly why: string;
  constructor(why: string) {
    this.why = why;
  }
}

/** The result of one command. */
export type Outcome = Reply | ConnectionLost | NotAsked;

/** Whether the server answered at all. An error is an answer too. */
export const isReply = (outcome: Outcome | undefined): outcome is Reply =>
  outcome !== undefined && !(outcome instanceof NotAsked) && !(outcome instanceof ConnectionLost);

/** One question to a server: its commands, their cost, and how to read the replies. */
export interface Question<K extends ProbeName = ProbeName> {
  id: K;
  /** First version of Redis with these commands. Every Valkey has them. Null: all versions. */
  since: string | null;
  /** Rights that the user needs, as ACL rules. */
  permission: string;
  /** Its cost to the server, with an upper limit. */
  cost: string;
  /** Servers that this question has a meaning for; missing: all. Others get no fact. */
  isFor?(server: ServerView): boolean;
  /** Why this server is not asked; null to ask it. */
  unless?: (server: ServerView) => string | null;
  commands(server: ServerView): Command[];
  /** Gets one outcome for each command. Never throws: an invalid reply becomes `failed`. */
  read(outcomes: readonly Outcome[], server: ServerView): FactData<K>;
  /** Adds what only a second batch can show, which depends on the first answers. */
  complete?(
    data: FactData<K>,
    ask: (commands: readonly Command[]) => Promise<Outcome[]>,
    server: ServerView,
  ): Promise<FactData<K>>;
}

export function defineServerProbe<K extends ProbeName>(probe: Question<K>): Question<K> {
  return probe;
}

/** Why this question is not sent to this server, or null. */
export function reasonNotToAsk(probe: Pick<Question, 'since' | 'unless'>, server: ServerView): string | null {
  if (probe.since !== null && server.isAtLeast(probe.since) === false) return `the server is older than ${probe.since}`;
  return probe.unless?.(server) ?? null;
}

/** Turns the result of a command into an answer. Only this function distinguishes refused, unknown and lost. */
export function answer<T>(outcome: Outcome | undefined, parse: (reply: Reply) => T | undefined): CommandResult<T> {
  if (outcome === undefined) return { state: 'not-asked', why: 'the question before it had no answer' };
  if (outcome instanceof NotAsked) return { state: 'not-asked', why: outcome.why };
  if (outcome instanceof ConnectionLost) {
    if (outcome.kind === 'timed-out') return { state: 'timed-out', afterMs: Math.round(outcome.afterMs ?? 0) };
    return { state: 'failed', why: outcome.message.slice(0, 200) };
  }
  if (outcome instanceof RedisError)
    return {
      state: isUnknownCommand(outcome) ? 'unknown-command' : 'refused',
      reply: withoutArguments(outcome.text).slice(0, 200),
    };
  const value = parse(outcome);
  return value === undefined ? { state: 'failed', why: 'the reply was not understood' } : { state: 'ok', value };
}

/** Copies the state of an unanswered question, for one that depends on it. */
export function otherState<T>(asked: CommandResult<unknown>): CommandResult<T> {
  return asked.state === 'ok' ? { state: 'failed', why: 'the reply was not understood' } : asked;
}
