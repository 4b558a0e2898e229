import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { can, eventually, freePort, smallDisk, World } from '../../../../../testbed/index.ts';
import { deploymentOf } from '../../../src/stack/render/deployment-of.ts';
import { systemd } from '../../../src/stack/render/systemd/index.ts';
import { planFiles } from '../../../src/stack/render/write/plan.ts';
import { writeFiles } from '../../../src/stack/render/write/write.ts';

const diskBytes = 1024 ** 2;

let world: World;
let folder: string;
let node: Member;
let sentinel: Member;

/** A server or Sentinel that its rendered start script runs. */
class Member {
  readonly data: string;
  readonly conf: string;
  readonly port: number;
  readonly #script: string;
  #child: ChildProcess | null = null;
  #log = '';

  constructor(kind: 'node' | 'sentinel', port: number) {
    this.data = join(world.folder, kind);
    this.conf = kind === 'node' ? 'redis.conf' : 'sentinel.conf';
    this.port = port;
    this.#script = join(folder, `server/start-${kind}.sh`);
    if (can('mounts')) smallDisk(world, this.data, diskBytes);
    else mkdirSync(this.data);
  }

  #spawn(): ChildProcess {
    const env = {
      PATH: process.env.PATH,
      REDISCUE_HOST: '127.0.0.1',
      REDISCUE_PORT: String(this.port),
      REDISCUE_NODES: `127.0.0.1:${node.port}`,
      REDISCUE_QUORUM: '1',
      REDISCUE_CONFIG: join(folder, 'server'),
      REDISCUE_SECRETS: join(folder, 'secrets'),
      REDISCUE_DATA: this.data,
    };
    this.#log = '';
    const onOutput = (text: string) => (this.#log += text);
    this.#child = world.spawn('/bin/sh', [this.#script], { env, cwd: this.data, onOutput });
    return this.#child;
  }

  async start(): Promise<void> {
    this.#spawn();
    await eventually('it answers', () => this.ask('metrics', 'PING') === 'PONG');
  }

  /** Returns why it doesn't start. */
  async refusal(): Promise<string> {
    expect(await once(this.#spawn(), 'close')).toEqual([1, null]);
    return this.#log;
  }

  async stop(): Promise<void> {
    const ended = once(this.#child as ChildProcess, 'exit');
    this.#child?.kill('SIGTERM');
    expect(await ended).toEqual([0, null]);
  }

  ask(user: string | null, command: string): string {
    const login = user === null ? '' : `AUTH ${user} ${readFileSync(join(folder, 'secrets', user), 'utf8')}\n`;
    const reply = world.run('redis-cli', ['-p', String(this.port)], { input: `${login}${command}\n` });
    return (user === null ? reply : reply.replace(/^OK\n/, '')).trim();
  }

  read = (name: string): string => readFileSync(join(this.data, name), 'utf8');
  write = (name: string, text: string | Buffer): void => writeFileSync(join(this.data, name), text);
  fill = (): void => expect(() => this.write('filler', Buffer.alloc(diskBytes))).toThrow('ENOSPC');

  /** Keeps the checksum in the file `rendered`, as volumes may. */
  moveChecksum(): void {
    const [line = '', checksum = ''] = /^# rendered (.*\n)/m.exec(this.read(this.conf)) ?? [];
    expect(checksum).not.toBe('');
    this.write('rendered', checksum);
    this.write(this.conf, this.read(this.conf).replace(line, ''));
  }
}

beforeEach(async () => {
  world = new World();
  folder = join(world.folder, 'rendered');
  // One server runs, so it must take writes without a replica.
  const { files } = systemd.render(deploymentOf({ directives: { 'min-replicas-to-write': '0' } }));
  await writeFiles(folder, await planFiles(folder, files));
  node = new Member('node', await freePort());
  sentinel = new Member('sentinel', await freePort());
  await node.start();
  expect(node.ask('app', 'SET order paid')).toBe('OK');
});
afterEach(() => world.end());

function expectWorking(member: Member): void {
  expect(member.ask(null, 'PING')).toContain('NOAUTH');
  if (member === node) expect(node.ask('app', 'GET order')).toBe('paid');
  else expect(sentinel.ask('app', 'SENTINEL GET-MASTER-ADDR-BY-NAME primary')).toContain(String(node.port));
}

async function running(kind: string): Promise<Member> {
  if (kind === 'server') return node;
  await sentinel.start();
  return sentinel;
}

describe.each(['server', 'Sentinel'])('a %s', (kind) => {
  test.skipIf(!can('mounts'))('restarts on a full disk, and refuses new settings until there is room', async () => {
    const member = await running(kind);
    await member.stop();
    member.fill();
    await member.start();
    expectWorking(member);
    rmSync(join(member.data, 'filler'));
    await member.stop();

    const own = () => [member.read(member.conf), member.read('users.acl')];
    const before = own();
    writeFileSync(join(folder, 'server', member.conf), 'loglevel warning\n', { flag: 'a' });
    // Room for nothing, and then for the users only.
    member.write('page', 'x');
    member.fill();
    for (const freed of ['page', 'filler']) {
      expect(await member.refusal()).toContain('If the disk is full');
      expect(own()).toEqual(before);
      rmSync(join(member.data, freed));
    }
    await member.start();
    expectWorking(member);
    expect(member.read(member.conf)).toContain('loglevel warning');
  });

  test('recovers from own files that are empty or cut off, although the checksum beside them is right', async () => {
    const member = await running(kind);
    for (const name of [member.conf, 'users.acl'])
      for (const cut of [
        () => '',
        (text: string) => text.slice(0, 60),
        (text: string) => text.replace(/\n.*/s, '\n'),
      ]) {
        await member.stop();
        member.moveChecksum();
        member.write(name, cut(member.read(name)));
        await member.start();
        expectWorking(member);
      }
  });

  test('starts with the rendered settings and users, and keeps only users that were added', async () => {
    const member = await running(kind);
    const change =
      kind === 'server' ? 'CONFIG SET maxclients 777\nCONFIG REWRITE' : 'SENTINEL SET primary parallel-syncs 777';
    member.ask('admin', `${change}\nACL SETUSER report on nopass\nACL SETUSER app off\nACL SAVE`);
    expect(member.read(member.conf)).toContain(' 777\n');
    for (const isBeside of [false, true]) {
      await member.stop();
      if (isBeside) member.moveChecksum();
      await member.start();
      expect(member.read(member.conf)).not.toContain(' 777\n');
      expect(member.ask('admin', 'ACL USERS')).toContain('report');
      expectWorking(member);
    }
  });

  test("doesn't start without a password when its rendered users are empty", async () => {
    const member = await running(kind);
    await member.stop();
    writeFileSync(join(folder, 'server', kind === 'server' ? 'users.acl' : 'sentinel-users.acl'), '');
    expect(await member.refusal()).toContain('users.acl is missing or incomplete');
  });
});
