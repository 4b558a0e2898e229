// What the checker does in the middle of a command.
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import { host, once } from '../connect.ts';
import type { Actors } from './actors.ts';
import type { Group } from './group.ts';
import type { Running } from './shell.ts';
import type { DataEvent } from './trial.ts';

const counters = {
  copy: /^cmdstat_(?:p?sync|dump):calls=(\d+)/gm,
  writes: /^cmdstat_(?:restore|unlink|del|set|flushall):calls=(\d+)/gm,
};

/** Starts a command, and returns when the event is due or the command has ended. */
export async function startUntil(group: Group, { at, delay }: DataEvent, start: () => Running): Promise<Running> {
  if (group.trial.scene.isOffline) {
    const running = start();
    await Promise.race([running.answer, sleep(200 + delay * 600)]);
    return running;
  }
  const servers = at === 'copy' ? group.servers : await group.primaries();
  const connections = servers.map(({ port }) => new Redis({ ...once, host, port }).on('error', () => undefined));
  try {
    await Promise.all(connections.map((redis) => redis.connect()));
    const count = async () => {
      const stats = await Promise.all(connections.map((redis) => redis.info('commandstats').catch(() => '')));
      return [...stats.join('\n').matchAll(counters[at])].reduce((sum, [, calls]) => sum + Number(calls), 0);
    };
    const due = (await count()) + (at === 'copy' ? 1 : 1 + Math.floor(delay ** 2 * 500));
    const running = start();
    while (!running.isOver && (await count()) < due) await sleep(4);
    if (at === 'copy') await sleep(delay ** 3 * 300);
    return running;
  } finally {
    for (const redis of connections) redis.disconnect();
  }
}

/** Makes the event happen. With `holds`, the command stands still meanwhile, as if its data were much larger. */
export async function strike(actors: Actors, { name }: DataEvent, running: Running, holds: boolean): Promise<void> {
  const { group, writer, shell, findings } = actors;
  findings.events.push(name);
  shell.note(`Event during the next command: ${name}`);
  if (name === 'kill') {
    running.signal('SIGKILL');
    if (!group.trial.scene.isOffline && !(await writer.canWrite(5000)))
      findings.add('outage', `5 s after kill -9, the app can't write: ${writer.lastError}`);
    return;
  }
  if (holds) running.signal('SIGSTOP');
  if (name === 'backup') {
    const backup = shell.run(`rediscue backup create '${group.adminUrl}'`);
    // It may wait for the command that is held.
    await Promise.race([backup, sleep(5000)]);
    running.signal('SIGCONT');
    await backup;
    return;
  }
  // Without writes on their way, Redis itself loses none.
  await writer.pause();
  await (name === 'failover' ? group.failOver() : group.restart());
  writer.start();
  running.signal('SIGCONT');
}
