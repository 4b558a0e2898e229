import { join } from 'node:path';
import { isSentinel, type Member } from './stack.ts';

/** Every file of a stack's folder (`.rediscue`). Nothing about the stack is stored elsewhere. */
export const layout = (folder: string) => ({
  folder,
  /** It may have existed before with other content. */
  gitignore: join(folder, '.gitignore'),
  stack: join(folder, 'stack.json'),
  wanted: join(folder, 'wanted.json'),
  secrets: join(folder, 'secrets.json'),
  /** The environment variables of applications that use the stack. */
  environment: join(folder, 'connect.env'),
  /** A script for people: redis-cli at the primary, logged in. */
  cli: join(folder, 'cli'),
  /** The current primary, as the supervisor last decided. */
  leader: join(folder, 'leader.json'),
  /** The last known data of each server, and what has been missing since. */
  held: join(folder, 'held.json'),
  /** Events, one JSON object a line. */
  journal: join(folder, 'events.jsonl'),
  /** The supervisor's output, with its errors. */
  supervisorLog: join(folder, 'supervisor.log'),
  /** Identifies the stack's processes where there is no /proc. */
  marks: join(folder, 'running'),
  certificates: {
    folder: join(folder, 'tls'),
    authority: join(folder, 'tls', 'ca.crt'),
    authorityKey: join(folder, 'tls', 'ca.key'),
    certificate: join(folder, 'tls', 'server.crt'),
    key: join(folder, 'tls', 'server.key'),
  },
  member: ({ name }: Pick<Member, 'name'>) => {
    const home = join(folder, name);
    return {
      home,
      /** `redis.conf` or `sentinel.conf`. The server rewrites it. */
      configuration: join(home, isSentinel(name) ? 'sentinel.conf' : 'redis.conf'),
      users: join(home, 'users.acl'),
      log: join(home, 'server.log'),
      /** The server's working folder. It identifies the member's process. */
      data: join(home, 'data'),
      /** Only nodes have it. The supervisor uses it even when the network is cut. */
      socket: join(home, 'data', 'redis.sock'),
    };
  },
});

export type Layout = ReturnType<typeof layout>;

/** The folder of a project's stack, unless `--dir` names another. */
export const defaultDir = '.rediscue';
