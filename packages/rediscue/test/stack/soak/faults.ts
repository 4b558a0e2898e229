import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { can, eventually } from '../../../../../testbed/index.ts';
import { cut, hasEnded } from '../../../../../testbed/replicated/index.ts';
import type { Random } from './random.ts';
import type { Member, Scene } from './scene.ts';

/**
 * Something that goes wrong. Ends when nothing more is done to the stack: what was frozen is awake, what was cut is
 * joined.
 */
export interface Fault {
  /** `freeze node-2 for 1.3 s` */
  name: string;
  /** The servers have no supervisor meanwhile: their own limits apply. */
  isUnwatched?: boolean;
  strike(scene: Scene): Promise<void>;
}

type Kind = (random: Random, scene: Scene, leader: Member | null) => Fault;

const seconds = (ms: number) => `${(ms / 1000).toFixed(1)} s`;

const signal = (pid: number | null | undefined, name: NodeJS.Signals): void => {
  if (pid === null || pid === undefined) return;
  try {
    process.kill(pid, name);
  } catch {
    // It has just ended by itself, or was ended by its supervisor.
  }
};

/** A server that writes its first log of commands refuses to end, and forgets that it was asked. */
const askToEndEveryMs = 1000;

/** Ends a process and waits until it is gone: only then the rest has something to do. */
async function end(pid: number | null | undefined, name: NodeJS.Signals): Promise<void> {
  let askedAt = Number.NEGATIVE_INFINITY;
  const isGone = () => {
    if (pid === null || pid === undefined || hasEnded(pid)) return true;
    if (performance.now() - askedAt > askToEndEveryMs) {
      signal(pid, name);
      askedAt = performance.now();
    }
    return false;
  };
  await eventually(`process ${pid} ends`, isGone, { everyMs: 5 });
}

async function freeze(pid: number | null | undefined, forMs: number): Promise<void> {
  signal(pid, 'SIGSTOP');
  await sleep(forMs);
  signal(pid, 'SIGCONT');
}

/** Every other fault of a node befalls the one that leads. */
const someNode = (random: Random, { nodes }: Scene, leader: Member | null): Member =>
  leader !== null && random.chance(0.5) ? leader : random.pick(nodes);

const ofNodes: readonly Kind[] = [
  (...scene) => {
    const node = someNode(...scene);
    return { name: `kill ${node.name}`, strike: (at) => end(at.pidOf(node), 'SIGKILL') };
  },
  (...scene) => {
    const node = someNode(...scene);
    return { name: `stop ${node.name}`, strike: (at) => end(at.pidOf(node), 'SIGTERM') };
  },
  (...scene) => {
    const node = someNode(...scene);
    const forMs = scene[0].between(50, 6000);
    return { name: `freeze ${node.name} for ${seconds(forMs)}`, strike: (at) => freeze(at.pidOf(node), forMs) };
  },
  (...scene) => {
    const node = someNode(...scene);
    const forMs = scene[0].between(50, 8000);
    return {
      name: `cut ${node.name} for ${seconds(forMs)}`,
      strike: async () => {
        const join = cut(node.port);
        await sleep(forMs);
        join();
      },
    };
  },
  (...scene) => {
    const node = someNode(...scene);
    return {
      name: `empty ${node.name} and kill it`,
      strike: async (at) => {
        const data = at.dataOf(node);
        for (const file of ['appendonlydir', 'dump.rdb']) rmSync(join(data, file), { recursive: true, force: true });
        await end(at.pidOf(node), 'SIGKILL');
      },
    };
  },
];

/** Each write to the disk takes this long, as the kernel would have it with a disk that is worn or shared. */
const slowDisk: Kind = (...scene) => {
  const node = someNode(...scene);
  const [forMs, eachMs] = [scene[0].between(500, 4000), scene[0].between(50, 1500)];
  return {
    name: `slow disk of ${node.name}, ${seconds(eachMs)} a sync, for ${seconds(forMs)}`,
    strike: async (at) => {
      const pid = at.pidOf(node);
      if (pid === null) return;
      const inject = `inject=fsync,fdatasync:delay_enter=${Math.round(eachMs * 1000)}`;
      const tracer = at.stack.world.spawn('strace', [
        '-f',
        '-qq',
        '-o',
        '/dev/null',
        '-p',
        String(pid),
        '-e',
        'trace=fsync,fdatasync',
        '-e',
        inject,
      ]);
      await sleep(forMs);
      tracer.kill('SIGTERM');
    },
  };
};

const ofOthers: readonly Kind[] = [
  (random, { sentinels }) => {
    const sentinel = random.pick(sentinels);
    return { name: `kill ${sentinel.name}`, strike: (at) => end(at.pidOf(sentinel), 'SIGKILL') };
  },
  (random, { sentinels }) => {
    const sentinel = random.pick(sentinels);
    const forMs = random.between(50, 6000);
    return { name: `freeze ${sentinel.name} for ${seconds(forMs)}`, strike: (at) => freeze(at.pidOf(sentinel), forMs) };
  },
  (random, { sentinels }) => {
    const sentinel = random.pick(sentinels);
    const forMs = random.between(50, 6000);
    return {
      name: `cut ${sentinel.name} for ${seconds(forMs)}`,
      strike: async () => {
        const join = cut(sentinel.port);
        await sleep(forMs);
        join();
      },
    };
  },
  () => ({ name: 'kill the proxy', strike: async (at) => end((await at.stack.status()).proxy?.pid, 'SIGKILL') }),
  (random) => {
    const forMs = random.between(50, 6000);
    return {
      name: `freeze the proxy for ${seconds(forMs)}`,
      strike: async (at) => freeze((await at.stack.status()).proxy?.pid, forMs),
    };
  },
  () => ({ name: 'kill the supervisor', strike: async (at) => end((await at.stack.status()).supervisor, 'SIGKILL') }),
  (random) => {
    const forMs = random.between(50, 6000);
    return {
      name: `freeze the supervisor for ${seconds(forMs)}`,
      isUnwatched: true,
      strike: async (at) => freeze((await at.stack.status()).supervisor, forMs),
    };
  },
];

/** Commands of people, which are completed, or killed halfway and repeated. */
const ofPeople: readonly Kind[] = [
  () => ({
    name: 'planned failover',
    strike: async ({ stack }) => {
      await stack.run('failover');
    },
  }),
  (random) => killed('failover', random.between(0, 2500)),
  (random) => killed('up', random.between(0, 2500)),
  (random) => {
    const { name, strike } = killed('down', random.between(0, 2500));
    const isDownAgain = random.chance(0.5);
    return {
      name: `${name}, then ${isDownAgain ? 'down and up' : 'up'}`,
      strike: async (at) => {
        await strike(at);
        if (isDownAgain) {
          await at.stack.run('down');
          const left = [...at.nodes, ...at.sentinels].filter((member) => at.pidOf(member) !== null);
          if (left.length > 0)
            throw new Error(`after down there still run ${left.map(({ name: member }) => member).join(', ')}`);
        }
        await at.stack.run('up');
      },
    };
  },
];

const killed = (command: 'up' | 'down' | 'failover', afterMs: number): Fault => ({
  name: `${command} killed after ${seconds(afterMs)}`,
  strike: async ({ stack }) => {
    await stack.attempt(command, {
      during: async (pid) => {
        await sleep(afterMs);
        signal(pid, 'SIGKILL');
      },
    });
  },
});

/**
 * One fault, or two at once of which only one befalls a node that holds data: what a replica has confirmed must survive
 * any of them, and could not survive the loss of both who have it.
 */
export function chooseFaults(random: Random, scene: Scene, leader: Member | null): Fault[] {
  const nodes = can('tracer') ? [...ofNodes, slowDisk] : ofNodes;
  const choose = (kinds: readonly Kind[]) => random.pick(kinds)(random, scene, leader);
  const roll = random.next();
  if (roll < 0.5) return [choose(nodes)];
  if (roll < 0.65) return [choose(ofOthers)];
  if (roll < 0.8) return [choose(ofPeople)];
  return [choose(nodes), choose(ofOthers)];
}
