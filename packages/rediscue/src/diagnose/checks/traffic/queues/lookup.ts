import {
  type ClientLine,
  type Command,
  parseClientList,
  RedisError,
  type Reply,
  slotOf,
  text,
} from '../../../../redis/index.ts';
import { numberIn } from '../../../sources/probes/server/keys/rows.ts';
import { answer, isReply, type Outcome } from '../../../sources/probes/server/question.ts';
import { batchScript, isOnlyInScript } from './script.ts';

/** A primary, with the app's database selected. */
export interface QueueServer {
  ask(commands: readonly Command[]): Promise<Outcome[]>;
  /** Whether this key may be asked for. A cluster node would answer MOVED, and count that as an error. */
  mayRead?(key: string): boolean;
  /** Read this database instead. A script selects it, which leaves the connection as it is. */
  otherDatabase?: number;
}

/** Limits the time for which one call of the script holds the server. */
const batchSize = 200;

interface PendingCommand {
  words: string[];
  resolve(reply: Reply | undefined): void;
}

/**
 * Sends all look-ups that are made at the same time as one script, or one by one where scripts are refused. A look-up
 * that fails is undefined.
 */
export class Lookup {
  /** How many more look-ups may be sent one by one. */
  singlesLeft = Number.POSITIVE_INFINITY;
  readonly #server: QueueServer;
  #scriptCommand: string | null;
  #waiting: PendingCommand[] = [];

  constructor(server: QueueServer, scriptCommand: 'EVAL' | 'EVAL_RO') {
    this.#server = server;
    this.#scriptCommand = scriptCommand;
  }

  /** `command` may have a subcommand: `XINFO GROUPS`. */
  get(command: string, key: string, ...rest: string[]): Promise<Reply | undefined> {
    if (this.#server.mayRead?.(key) === false) return Promise.resolve(undefined);
    return this.send([...command.split(' '), key, ...rest]);
  }

  /** A command without a key. */
  send(words: string[]): Promise<Reply | undefined> {
    return new Promise((resolve) => {
      if (this.#waiting.length === 0) setImmediate(() => void this.#flush());
      this.#waiting.push({ words, resolve });
    });
  }

  async count(command: string, key: string, ...rest: string[]): Promise<number | null> {
    return numberIn(await this.get(command, key, ...rest)) ?? null;
  }

  async exists(key: string): Promise<boolean | null> {
    const count = await this.count('EXISTS', key);
    return count === null ? null : count > 0;
  }

  /** About 200 members of a set at most. */
  async members(key: string): Promise<{ members: string[]; isAll: boolean } | null> {
    const reply = await this.get('SSCAN', key, '0', 'COUNT', '200');
    if (!Array.isArray(reply) || !Array.isArray(reply[1])) return null;
    return { members: texts(reply[1]), isAll: text(reply[0]) === '0' };
  }

  async #flush(): Promise<void> {
    const all = this.#waiting.splice(0);
    while (all.length > 0) {
      const batch = all.splice(0, batchSize);
      const commands = batch.map(({ words }) => words);
      const replies = await this.#send(commands).catch(() => []);
      for (const [index, { resolve }] of batch.entries()) resolve(replies[index]);
    }
  }

  async #send(commands: string[][]): Promise<(Reply | undefined)[]> {
    const { otherDatabase } = this.#server;
    if (otherDatabase === undefined) return this.#sendHere(commands);
    const [selected, ...replies] = await this.#sendHere([['SELECT', `${otherDatabase}`], ...commands]);
    return selected === undefined ? [] : replies;
  }

  async #sendHere(commands: string[][]): Promise<(Reply | undefined)[]> {
    if (this.#scriptCommand !== null) {
      const words = commands.flatMap((command) => [String(command.length), ...command]);
      const [outcome] = await this.#server.ask([[this.#scriptCommand, batchScript, '0', ...words]]);
      if (!isReply(outcome) || (outcome instanceof RedisError && /^(BUSY|LOADING)/.test(outcome.text))) return [];
      if (!Array.isArray(outcome)) this.#scriptCommand = null;
      else {
        const replies = outcome.map((each): Reply | undefined => (Array.isArray(each) ? each[0] : undefined));
        // Some servers run scripts, but only on keys that are declared.
        if (replies.some((reply) => reply !== undefined)) return replies;
      }
    }
    if (this.#server.otherDatabase !== undefined) return [];
    const sent = commands.filter(([name]) => !isOnlyInScript(name)).slice(0, this.singlesLeft);
    this.singlesLeft -= sent.length;
    const outcomes = sent.length === 0 ? [] : await this.#server.ask(sent);
    return commands.map((command) => {
      const outcome = outcomes[sent.indexOf(command)];
      return isReply(outcome) && !(outcome instanceof RedisError) ? outcome : undefined;
    });
  }
}

export const texts = (reply: Reply | undefined): string[] =>
  Array.isArray(reply) ? reply.flatMap((each) => text(each) ?? []) : [];

export function isInSlots(key: string, ranges: readonly (readonly [number, number])[]): boolean {
  const slot = slotOf(key);
  return ranges.some(([first, last]) => slot >= first && slot <= last);
}

const maxClients = 20_000;

/** Null if the list is refused or cut off: a worker may be among the rest. */
export async function listClients(ask: QueueServer['ask']): Promise<ClientLine[] | null> {
  const listed = answer((await ask([['CLIENT', 'LIST']]))[0], (reply) => parseClientList(reply, maxClients));
  return listed.state === 'ok' && listed.value.length < maxClients ? listed.value : null;
}
