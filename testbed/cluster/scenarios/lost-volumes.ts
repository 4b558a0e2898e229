import assert from 'node:assert/strict';
import { eventually } from '../../eventually.ts';
import { rediscueImage } from '../images.ts';
import type { Scenario } from '../scenario.ts';
import { Stack } from '../stack.ts';

const image = 'localhost/rediscue:test';
const patiently = { withinMs: 300_000, everyMs: 5000 };

/** All servers and Sentinels lose their volumes. The data comes back by the steps of the manual, with TLS. */
export default (async (context) => {
  const { cluster, report } = context;
  await cluster.loadImage(image, rediscueImage);
  const stack = await Stack.create(context);
  const schedule = { backup: '* * * * *', verify: '* * * * *' };
  const [create = '', ...apply] = await stack.render({
    tls: true,
    deploy: { agent: { image, archive: true, schedule } },
  });
  await stack.follow([create, 'kubectl label namespace redis pod-security.kubernetes.io/enforce=restricted', ...apply]);
  const agent = (...args: string[]) => stack.kubectl('exec', 'redis-agent-0', '--', 'rediscue', ...args);

  const writer = await stack.writer();
  await writer.longestGapMs();
  await writer.stop();
  const stoppedAt = new Date().toISOString();
  await agent('backup', 'verify', 'latest');
  const saved = await eventually(
    'the schedule has made and verified a backup with all keys',
    async () => {
      const { backups } = JSON.parse(await agent('backup', 'list', '--json')) as { backups: Listed[] };
      return backups.find(({ createdAt, verifiedAt }) => createdAt > stoppedAt && verifiedAt !== null);
    },
    patiently,
  );
  const later = await stack.writer();
  await later.stop();

  const beforeLoss = new Date().toISOString();
  await stack.kubectl('delete', 'pvc', '--selector', 'app.kubernetes.io/instance=redis', '--wait=false');
  await cluster.kubectl('delete', '--kustomize', stack.folder, '--cascade=foreground');
  await stack.follow(apply);
  const count = async () => Number(await stack.ask(await stack.primary(), ['DBSIZE']));
  assert.equal(await count(), 0);

  await agent('backup', 'restore', saved.id, '--to', 'stack', '--yes', '--budget', '60s');
  assert.equal(await count(), writer.keys.length);
  report(`The scheduled backup brought back ${writer.keys.length} keys.`);
  await agent('backup', 'restore', 'latest', '--at', beforeLoss, '--to', 'stack', '--yes', '--budget', '60s');
  await stack.assertNothingLost();
}) satisfies Scenario;

interface Listed {
  id: string;
  createdAt: string;
  verifiedAt: string | null;
}
