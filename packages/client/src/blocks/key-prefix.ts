import { isScript, type Words } from '../clients/adapter.ts';
import { adapterOf, type RedisClient } from '../clients/index.ts';

interface WithPrefix {
  options?: { keyPrefix?: string | Buffer };
  /** The Sentinel and cluster clients of node-redis. */
  _keyPrefix?: string | Buffer;
}

/**
 * The option `keyPrefix` of a client. node-redis doesn't apply it to raw commands, and older versions of ioredis and
 * iovalkey don't to all. So the blocks add it themselves, for every client.
 */
export class KeyPrefix {
  readonly text: string;
  readonly #client: RedisClient;

  constructor(client: RedisClient) {
    const { options, _keyPrefix } = client as WithPrefix;
    this.#client = client;
    this.text = String(options?.keyPrefix ?? _keyPrefix ?? '');
  }

  /** Sends a command with its keys exactly as they are. */
  send(words: Words, asBytes = false): Promise<unknown> {
    const adapter = adapterOf(this.#client);
    const { options } = this.#client as WithPrefix;
    if (this.text === '' || adapter.library !== 'ioredis' || !options) return adapter.send(words, asBytes);
    // The client reads the option while it builds the command.
    const { keyPrefix = '' } = options;
    options.keyPrefix = '';
    try {
      return adapter.send(words, asBytes);
    } finally {
      options.keyPrefix = keyPrefix;
    }
  }
}

const known = new WeakMap<RedisClient, KeyPrefix>();

export function keyPrefixOf(client: RedisClient): KeyPrefix {
  const prefix = known.get(client) ?? new KeyPrefix(client);
  known.set(client, prefix);
  return prefix;
}

/** The positions of the keys in a command that the blocks send. */
function keyRange(words: Words): [from: number, to: number] {
  if (isScript(words)) return [3, 3 + Number(words[2])];
  if (words[0] === 'DEL' || words[0] === 'EXISTS') return [1, words.length];
  return words[0] === 'SCAN' ? [1, 1] : [1, 2];
}

/** Empty if it has none. */
export const firstKey = (words: Words): string => String(words.slice(...keyRange(words))[0] ?? '');

export function withPrefix(prefix: string, words: Words): Words {
  if (prefix === '') return words;
  const [from, to] = keyRange(words);
  return words.map((word, index) => {
    if (index < from || index >= to) return word;
    return typeof word === 'string' ? prefix + word : Buffer.concat([Buffer.from(prefix), word]);
  });
}
