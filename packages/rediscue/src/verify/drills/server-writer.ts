import { testKey, Writer } from '../../redis/checks/writer.ts';
import type { Reply } from '../../redis/index.ts';

/** A connection with the app's credentials. It throws CheckFailed when it is lost. */
export interface DrillSession {
  /** Error replies are values. */
  ask(...words: readonly string[]): Promise<Reply>;
  close(): void;
}

/** A server that a drill writes to. */
export interface DrillServer {
  name: string;
  /** Connects and logs in as an app. Throws CheckFailed. */
  open(signal: AbortSignal): Promise<DrillSession>;
}

/** Keeps writing to one server, whatever its role. So it also notices a server that should accept no writes. */
export class ServerWriter extends Writer {
  readonly node: string;
  /** Holds the number of the last write. */
  readonly key: string;

  /** `tag`: in a cluster, a hash tag of the server's slots. */
  constructor({ name, open }: DrillServer, tag: string, expirySeconds: number) {
    const key = testKey('drill', tag, `${name}:${Math.random().toString(36).slice(2)}`);
    super({
      everyMs: 2,
      connect: async (signal) => {
        const session = await open(signal);
        return {
          write: (number) => session.ask('SET', key, String(number), 'EX', String(expirySeconds)),
          close: () => session.close(),
        };
      },
    });
    this.node = name;
    this.key = key;
  }
}
