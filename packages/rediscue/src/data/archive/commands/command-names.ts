import { replicatedCommands } from '../../../common/redis/replicated-commands.ts';
import { retry } from '../../../common/time/wait.ts';
import { openServer } from '../../../diagnose/sources/probes/open-server.ts';
import { RedisError } from '../../../redis/index.ts';
import type { Endpoint, Target } from '../../../redis/target/index.ts';
import { usualNameOf } from './ask-command.ts';
import { CommandScanner } from './command-scanner.ts';
import type { RenamedCommands } from './renamed-commands.ts';

export interface CommandNamesOptions {
  target: Target;
  /** The server that is followed. */
  endpoint: () => Endpoint | null;
  /** Stores all names that are known so far. */
  store: (renamed: RenamedCommands) => Promise<void>;
  /** The server has other names for these commands, and they are stored. */
  onRenamed: (usual: string) => void;
  /** The server doesn't say which command this is. */
  onUnknown: (name: string, why: string) => void;
  signal: AbortSignal;
}

const retryMs = 2000;
/** Those of modules are asked for too. More can only be a stream that is misread. */
const maxLookups = 256;

/** Watches a stream for commands that no other server would know, and finds out what they are while it can be asked. */
export class CommandNames {
  readonly #options: CommandNamesOptions;
  readonly #asked = new Set<string>();
  readonly #renamed = new Map<string, string>();
  #scanner = new CommandScanner({ wants: this.#wants.bind(this), isWhole: false });

  constructor(options: CommandNamesOptions) {
    this.#options = options;
  }

  get renamed(): RenamedCommands {
    return this.#renamed;
  }

  /** Another history begins, with a whole command. */
  restart(): void {
    this.#scanner = new CommandScanner({ wants: this.#wants.bind(this) });
  }

  read(bytes: Buffer): void {
    for (const { name } of this.#scanner.scan(bytes)) {
      this.#asked.add(name.toUpperCase());
      void this.#learn(name);
    }
  }

  #wants(name: string): number | null {
    return replicatedCommands.has(name) || this.#asked.has(name) || this.#asked.size >= maxLookups ? null : 0;
  }

  /** Asks until there is an answer: the server may be away for a moment. */
  async #learn(name: string): Promise<void> {
    const { store, onRenamed, onUnknown, signal } = this.#options;
    const learn = async () => {
      const usual = await this.#ask(name);
      if (usual instanceof RedisError) onUnknown(name, usual.text);
      if (typeof usual !== 'string' || usual === name.toUpperCase()) return;
      this.#renamed.set(name.toUpperCase(), usual);
      await store(this.#renamed);
      onRenamed(usual);
    };
    // The follower reports a server that is gone, and a store that takes nothing. Only an abort ends the tries.
    await retry(learn, Number.POSITIVE_INFINITY, { signal, everyMs: retryMs }).catch(() => undefined);
  }

  async #ask(name: string): Promise<string | RedisError | null> {
    const { endpoint, target, signal } = this.#options;
    const server = endpoint();
    if (server === null) throw new Error('no server is followed');
    const { connection } = await openServer(server, target, signal);
    try {
      return await usualNameOf(connection, name, signal);
    } finally {
      connection.close();
    }
  }
}
