import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { eventually, freePortBlock, serverBinary } from '../../../../testbed/index.ts';
import { StackEvent, UpDocument } from '../../src/stack/contract.ts';
import { Shop } from './shop.ts';

it('stops what it has started on Ctrl-C, and keeps the data', async () => {
  const shop = new Shop();
  let seen = '';
  const run = await shop.run(['up', '--topology', 'standalone', '--tls', '--port', String(await freePortBlock())], {
    onStdout: (text) => {
      seen += text;
    },
    during: async (pid) => {
      await eventually('it is up', () => seen.includes('Ctrl-C stops Redis'));
      process.kill(pid, 'SIGINT');
    },
  });
  expect(run).toMatchObject({ status: 0, stderr: '' });
  expect(run.stdout).toMatch(
    /^✔ Redis is ready[^✖]* 1 primary\. 9 checks passed\.[^✖]* TLS is on\.\n {2}Ctrl-C stops Redis and keeps your data\.\n\nStopped\. Your data is safe in \.rediscue/,
  );
  expect(shop.processes()).toEqual([]);
  await shop.world.end();
});

it('prints events for programs, one document a line', async () => {
  const shop = new Shop();
  let seen = '';
  const run = await shop.run(['up', '--json', '--topology', 'standalone', '--port', String(await freePortBlock())], {
    onStdout: (text) => {
      seen += text;
    },
    during: async (pid) => {
      await eventually('it is up', () => seen.includes('\n'));
      const { nodes } = UpDocument.strict().parse(JSON.parse(seen));
      process.kill(nodes[0]?.pid as number, 'SIGKILL');
      await eventually('a new start is reported', () => seen.includes('"started"'));
      process.kill(pid, 'SIGINT');
    },
  });
  expect({ status: run.status, stderr: run.stderr }).toEqual({ status: 0, stderr: '' });
  const events = run.stdout
    .trim()
    .split('\n')
    .slice(1)
    .map((line) => StackEvent.strict().parse(JSON.parse(line)).event);
  expect(events.slice(0, 2)).toEqual(['ended', 'started']);
  await shop.world.end();
});

it('takes back what it has started when it is interrupted before it is up', async () => {
  const shop = new Shop();
  // A server that never comes up: the interrupt is always in time.
  const slow = join(shop.world.folder, 'redis-server');
  writeFileSync(slow, `#!/bin/sh\ncase "$*" in *redis.conf*) exec sleep 3600 ;; esac\nexec ${serverBinary} "$@"\n`, {
    mode: 0o755,
  });
  writeFileSync(join(shop.world.folder, 'rediscue.yaml'), `stack:\n  server: ${slow}\n`);
  const run = await shop.run(['up', '--topology', 'standalone', '--port', String(await freePortBlock())], {
    during: async (pid) => {
      await eventually('a server was started', () =>
        shop
          .processes()
          .some((process) => readFileSync(`/proc/${process}/cmdline`, 'latin1').startsWith('sleep\x003600')),
      );
      process.kill(pid, 'SIGINT');
    },
  });
  expect({ status: run.status, stderr: run.stderr }).toEqual({
    status: 130,
    stderr: expect.stringContaining('all servers were stopped'),
  });
  expect(shop.processes()).toEqual([]);
  await shop.world.end();
});
