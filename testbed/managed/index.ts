import { Client } from '../client.ts';
import { eventually } from '../eventually.ts';
import { listen } from '../listeners.ts';
import { freePort } from '../ports.ts';
import { type Server, startServer } from '../server.ts';
import type { World } from '../world.ts';
import { serve } from './front.ts';
import type { Imitation } from './imitation.ts';
import { startKvrocks, startTwemproxy } from './programs.ts';
import { azure } from './services/azure.ts';
import { dragonfly } from './services/dragonfly.ts';
import { elasticache } from './services/elasticache.ts';
import { serverless } from './services/elasticache-serverless.ts';
import { memorydb } from './services/memorydb.ts';
import { memorystore } from './services/memorystore.ts';
import { redisCloud } from './services/redis-cloud.ts';
import { upstash } from './services/upstash.ts';

export const imitations = {
  elasticache,
  serverless,
  memorydb,
  azure,
  upstash,
  'redis-cloud': redisCloud,
  memorystore,
  dragonfly,
};
export type ImitationName = keyof typeof imitations;

/** Real programs. Each is also a capability: `can('kvrocks')`. */
export type ManagedName = ImitationName | 'kvrocks' | 'twemproxy';

export interface Managed {
  /** With the password, if there is one. */
  url: string;
  port: number;
  /** One command to the data, past any front or proxy. Throws on an error reply. */
  call: Server['call'];
}

export interface Imitated extends Managed {
  /** The real server behind the front. */
  backend: Server;
  /** All commands that clients have sent. */
  commands: (readonly string[])[];
  /** From now on, answers with this error: all commands, or those whose first words match. Null ends it. */
  failWith(error: string | null, only?: RegExp): void;
}

interface ManagedOptions {
  password?: string;
}

const urlOf = (port: number, password: string | undefined): string =>
  `redis://${password === undefined ? '' : `:${password}@`}127.0.0.1:${port}`;

const startBackend = (world: World, password: string | undefined, config: Record<string, string | string[]> = {}) =>
  startServer(
    world,
    password === undefined ? { config } : { config: { ...config, requirepass: password }, login: { password } },
  );

/** A front for a real server that answers as this service does. It runs in this process. */
export async function startImitation(
  world: World,
  name: ImitationName,
  { password }: ManagedOptions = {},
): Promise<Imitated> {
  const imitation: Imitation = imitations[name];
  const backend = await startBackend(world, password, {
    ...imitation.config,
    ...(imitation.isCluster && { 'cluster-enabled': 'yes', 'cluster-port': String(await freePort()) }),
    // The front doesn't see what a script calls.
    'rename-command': ['memory', 'object']
      .filter((each) => imitation.missing.includes(each))
      .map((each) => `${each} ""`),
  });
  if (imitation.isCluster) {
    await backend.call('CLUSTER', 'ADDSLOTSRANGE', '0', '16383');
    await eventually('the shard is ready', async () => /state:ok/.test(String(await backend.call('CLUSTER', 'INFO'))));
  }
  const commands: Imitated['commands'] = [];
  let failure: { error: string | null; only: RegExp } = { error: null, only: /^/ };
  const intercept = (command: readonly string[]): string | null => {
    commands.push(command);
    return failure.only.test(command.slice(0, 3).join(' ')) ? failure.error : null;
  };
  const [port, readerPort] = [await freePort(), await freePort()];
  for (const at of imitation.isCluster ? [port, readerPort] : [port]) {
    const front = { imitation, backendPort: backend.port, port, readerPort, isReader: at !== port, intercept };
    await listen(world, (client) => serve(client, front), { port: at });
  }
  return {
    url: urlOf(port, password),
    port,
    backend,
    commands,
    call: (...command) => backend.call(...command),
    failWith: (error, only = /^(?!AUTH)/i) => {
      failure = { error, only };
    },
  };
}

/** An imitation, or the real program of this name. */
export async function startManaged(world: World, name: ManagedName, options: ManagedOptions = {}): Promise<Managed> {
  const { password } = options;
  if (name === 'twemproxy') {
    const backend = await startBackend(world, password);
    const port = await startTwemproxy(world, backend.port, password);
    return { url: urlOf(port, password), port, call: (...command) => backend.call(...command) };
  }
  if (name !== 'kvrocks') return startImitation(world, name, options);
  const port = await startKvrocks(world, password);
  const call: Managed['call'] = async (...command) => {
    const client = await Client.open({ port, ...options });
    return client.call(...command).finally(() => client.close());
  };
  return { url: urlOf(port, password), port, call };
}
