import { createClient } from '@redis/client';
import { testKey } from '../../../redis/checks/writer.ts';
import type { Credentials, Endpoint } from '../../../redis/target/index.ts';
import { type AppSetup, LibraryWriter } from '../apps/client.ts';

/** An app that reads its password again whenever it connects, and sends a failed write once more. */
export class RotationWriter extends LibraryWriter {
  readonly #client: ReturnType<typeof createClient>;

  /** Connects to the primary as an app does. `login` is called for each connection. */
  constructor({ host, port, path }: Endpoint, { tls, tag }: AppSetup, login: () => Promise<Credentials>) {
    const credentials = async () => {
      const { username, password } = await login();
      return { username: username ?? 'default', ...(password !== null && { password }) };
    };
    const encrypted = { host, port, tls: true as const, ...tls };
    const plain = path === null ? { host, port } : { path };
    const client: ReturnType<typeof createClient> = createClient({
      socket: tls === null ? plain : encrypted,
      credentialsProvider: { type: 'async-credentials-provider', credentials },
    });
    client.on('error', () => undefined);
    client.connect().catch(() => undefined);
    super(client, testKey('drill', tag, `rotation:${process.pid}`), 2);
    this.#client = client;
  }

  override async stop(): Promise<void> {
    const stopped = super.stop();
    await this.deleteKey();
    // This ends a write that still waits for a connection.
    this.#client.destroy();
    await stopped;
  }
}
