import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { listenHttp, type World } from '../../../../../../testbed/index.ts';
import { deploymentOf } from '../deployment-of.ts';
import { monitoringContainers } from '../monitoring/index.ts';
import { runHere, writeRendered } from '../monitoring/local.fixture.ts';
import { alertmanagerFiles, channelSecrets } from './index.ts';

/** The rendered Alertmanager, which pages sooner. `sent` has its messages to Slack. */
export async function startAlertmanager(world: World) {
  const { folder } = world;
  const deployment = deploymentOf({});
  const sent: string[] = [];
  const channel = await listenHttp(world, (_, body) => {
    sent.push(body);
    return { status: 200, body: 'ok' };
  });
  writeRendered(folder, alertmanagerFiles(deployment), {
    '/run/secrets': join(folder, 'secrets'),
    'group_wait: 5s': 'group_wait: 1s',
    'group_interval: 30s': 'group_interval: 1s',
  });
  for (const name of channelSecrets) writeFileSync(join(folder, 'secrets', name), `http://127.0.0.1:${channel.port}/`);
  const container = monitoringContainers(deployment).find(({ name }) => name === 'alertmanager');
  const address = await runHere(world, container ?? expect.fail('there is no Alertmanager'), {
    program: 'prometheus-alertmanager',
    listen: '--web.listen-address',
    paths: { '/etc/alertmanager': join(folder, 'alertmanager'), '=/alertmanager': `=${join(folder, 'data')}` },
    ready: '/-/ready',
  });
  async function post(alerts: readonly unknown[]): Promise<void> {
    const request = { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(alerts) };
    expect((await fetch(`http://${address}/api/v2/alerts`, request)).status).toBe(200);
  }
  return { address, sent, post };
}
