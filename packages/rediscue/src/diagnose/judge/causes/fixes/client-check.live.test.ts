import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { finished, serverWith } from './runners/runners.fixture.ts';
import { administer, fix } from './steps.ts';

test.each([
  ['id=1 addr=a', 0, /^loaded\n$/],
  ['id=1 addr=a\nid=2 addr=b', 1, /^Stopped: others may be connected[^\n]*\n$/],
  ['NOAUTH Authentication required.\n', 1, /^NOAUTH Authentication required.\nStopped: the server listed no clients/],
])('the check of the clients reads the reply %j', async (reply, status, output) => {
  const at = await serverWith({});
  const [command] = finished(at, fix('Load', administer(at, 'ACL', 'LOAD'))).commands;
  const client = 'redis-cli() { case "$*" in *LIST) echo "$REPLY_TEXT";; *) echo loaded;; esac; }';
  const env = { PATH: process.env.PATH, REPLY_TEXT: reply };
  const ran = spawnSync('bash', ['-c', `${client}; ${command}`], { env, encoding: 'utf8' });
  expect(ran).toMatchObject({ status, stdout: expect.stringMatching(output) });
});
