import { testKey, Writer } from '../../redis/checks/writer.ts';
import { RedisError, type Reply } from '../../redis/index.ts';

/** A connection with the app's credentials. It throws CheckFailed when it is lost. */
export interface DrillSession {
  /** Error replies are values. */
  ask(...words: readonly string[]): Promise<Reply>;
  close(): void;
}

/** A server that a drill writes to. */
export interface DrillServer {
  name: string;
  /** Default: its name. */
  address?: string;
  /** Connects and logs in as an app. Throws CheckFailed. */
  open(signal: AbortSignal): Promise<DrillSession>;
}

/** Keeps writing to one server, whatever its role. So it also notices a server that should accept no writes. */
export class ServerWriter extends Writer {
  readonly node: string;
  /** Holds the number of the last write. */
  readonly key: string;
  readonly address: string;
  /** Its refused writes, by error code. */
  readonly refused: Readonly<Record<string, number>>;

  /** `tag`: in a cluster, a hash tag of the server's slots. */
  constructor({ name, address = name, open }: DrillServer, tag: string, expirySeconds: number) {
    const key = testKey('drill', tag, `${name}:${Math.random().toString(36).slice(2)}`);
    const refused: Record<string, number> = {};
    super({
      everyMs: 2,
      connect: async (signal) => {
        const session = await open(signal);
        return {
          write: async (number) => {
            const reply = await session.ask('SET', key, String(number), 'EX', String(expirySeconds));
            const [code] = reply instanceof RedisError ? reply.text.split(' ') : [];
            if (code !== undefined) refused[code] = (refused[code] ?? 0) + 1;
            return reply;
          },
          close: () => session.close(),
        };
      },
    });
    this.node = name;
    this.key = key;
    this.address = address;
    this.refused = refused;
  }
}
