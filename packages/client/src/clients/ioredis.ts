import {
  type AroundCommand,
  type ClientAdapter,
  type ConnectionSettings,
  unknownSettings,
  type Words,
} from './adapter.ts';
import { installChecked } from './checked-hook.ts';
import { type IoredisClient, runAround } from './ioredis-around.ts';
import { clusterSettingsFrom, type IoredisOptions, type StartupNode, settingsFrom } from './ioredis-options.ts';
import { withAutoPipelining } from './ioredis-pipelining.ts';

export type { IoredisClient } from './ioredis-around.ts';

export class IoredisAdapter implements ClientAdapter {
  readonly library = 'ioredis';
  resends = 0;
  readonly #client: IoredisClient;

  constructor(client: IoredisClient) {
    this.#client = client;
    // A cluster client drops a node when its connection closes.
    for (const event of ['close', '-node'])
      (client.on as (event: string, listener: () => void) => void)(event, () => {
        this.resends += 1;
      });
  }

  get settings(): ConnectionSettings {
    const { options, isCluster, startupNodes } = this.#client as unknown as {
      options?: IoredisOptions;
      isCluster?: boolean;
      startupNodes?: StartupNode[];
    };
    if (!options || (isCluster && !startupNodes)) return unknownSettings(isCluster ? 'cluster' : 'server');
    return startupNodes === undefined
      ? settingsFrom(options)
      : clusterSettingsFrom(startupNodes, options as Parameters<typeof clusterSettingsFrom>[1]);
  }

  get isReady(): boolean {
    return this.#client.status === 'ready';
  }

  get isOpen(): boolean {
    return !['wait', 'end'].includes(this.#client.status);
  }

  connect(): void {
    if (!this.isOpen) this.#client.connect().catch(() => undefined);
  }

  reconnect(): void {
    this.#client.disconnect(true);
  }

  send([name, ...words]: Words, asBytes = false): Promise<unknown> {
    // Older versions find a key, and so its node in a cluster, only if the name is in lower case. That would also make
    // them add their `keyPrefix`, which the blocks see to.
    const { options } = this.#client as { options?: { keyPrefix?: string } };
    const command = options?.keyPrefix ? String(name) : String(name).toLowerCase();
    // In an automatic pipeline, older versions lose the name of the command, or take a script for its key.
    const method = asBytes ? 'callBuffer' : 'call';
    return withAutoPipelining(this.#client, false, () => this.#client[method](command, ...words));
  }

  around(run: AroundCommand): void {
    installChecked(this.#client, run, (checked) => runAround(this.#client, checked));
  }

  onError(listener: (error: Error) => void): void {
    this.#client.on('error', listener);
  }
}
