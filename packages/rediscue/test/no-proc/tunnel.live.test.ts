import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { eventually, World } from '../../../../testbed/index.ts';
import { canImitateMac, Mac } from './mac.ts';

// The primary has our kernel, and its process exists here. Only `lsof` says who has its port on 127.0.0.1.
test.skipIf(!canImitateMac()).each([
  ['ssh', 'redis-server', false],
  ['socat', 'node', false],
  ['socat', 'redis-server', true],
])(
  'behind %s, with the process ID of a %s here, an announced port gets the password: %s',
  async (holder, program, gets) => {
    await using world = new World();
    const [mac, password] = [await Mac.start(world), world.secret()];
    const start = (...more: string[]) =>
      mac.run(['redis-server', '--daemonize', 'yes', '--requirepass', password, '--masterauth', password, ...more]);
    const cli = world.run('sh', ['-c', 'command -v redis-cli']).trim();
    const ask = async (port: string, ...words: string[]) =>
      (await mac.run([cli, '-p', port, ...words], { environment: { REDISCLI_AUTH: password } })).stdout;
    await start('--port', '7001', '--pidfile', 'primary.pid', '--repl-diskless-sync-delay', '0');
    await start('--port', '7002', '--pidfile', 'replica.pid', '--replicaof', '127.0.0.1', '7001');
    await eventually('the replica is online', async () => (await ask('7001', 'INFO')).includes('state=online'));
    const [, pid] = /process_id:(\d+)/.exec(await ask('7001', 'INFO')) ?? [];
    const lsof = `case "$*" in
    *:7001*) printf '%s\\n' p9999 c${holder} n127.0.0.1:7001 p${pid} c${program} 'n*:7001' ;;
    *:7002*) printf '%s\\n' p9998 credis-server 'n*:7002' ;;
  esac`;
    writeFileSync(join(world.folder, 'bin/lsof'), `#!/bin/sh\n${lsof}\n`, { mode: 0o755 });

    const { stdout } = await mac.rediscue(['diagnose', `redis://:${password}@127.0.0.1:7001`, '--json']);
    expect(stdout).toContain('127.0.0.1:7002');
    const logins = [...(await ask('7002', 'INFO', 'commandstats')).matchAll(/cmdstat_(?:auth|hello):calls=(\d+)/g)];
    // One is the test's own.
    expect(logins.reduce((sum, [, calls]) => sum + Number(calls), 0) > 1).toBe(gets);
  },
);
