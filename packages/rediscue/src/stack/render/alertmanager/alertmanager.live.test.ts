import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { can, capabilities, eventually, projectFolder, World } from '../../../../../../testbed/index.ts';
import type { AlertChannel } from '../../../config/schema/index.ts';
import { deploymentOf } from '../deployment-of.ts';
import { alertmanager } from './index.ts';
import { startAlertmanager } from './running.fixture.ts';

const rendered = (channel: AlertChannel) => {
  const { files } = alertmanager.render(deploymentOf({ deploy: { alerts: { page: channel, ticket: channel } } }));
  return Object.fromEntries(files.map(({ path, text }) => [path, text]));
};
const path = 'alertmanager/alertmanager.yml';

/** Receiver fields that the amtool of Debian doesn't know yet, from the documentation of Alertmanager 0.34. */
const newer: Partial<Record<AlertChannel, Record<string, readonly string[]>>> = {
  discord: {
    discord_configs: [
      'send_resolved',
      'webhook_url',
      'webhook_url_file',
      'title',
      'message',
      'content',
      'username',
      'avatar_url',
      'http_config',
    ],
  },
  teams: { msteamsv2_configs: ['send_resolved', 'webhook_url', 'webhook_url_file', 'title', 'text', 'http_config'] },
  webhook: { webhook_configs: ['send_resolved', 'url', 'url_file', 'http_config', 'max_alerts', 'timeout'] },
};

test.each(Object.entries(newer))('the fields of %s are documented', (channel, documented) => {
  const { receivers } = parse(rendered(channel as AlertChannel)[path] ?? '') as {
    receivers: { name: string; [kind: string]: unknown }[];
  };
  for (const { name, ...kinds } of receivers.filter((each) => each.name !== 'log')) {
    expect(Object.keys(kinds), name).toEqual(Object.keys(documented));
    for (const [kind, [settings]] of Object.entries(kinds as Record<string, [Record<string, unknown>]>))
      expect(documented[kind]).toEqual(expect.arrayContaining(Object.keys(settings)));
  }
});

describe.skipIf(!can('monitoring') && !process.env.CI)(`amtool (${capabilities.monitoring.how})`, () => {
  test.each(['slack', 'mattermost', 'pagerduty'] as const)(
    'takes the configuration with %s, and no misspelt one',
    async (channel) => {
      await using world = new World();
      const texts = rendered(channel);
      const check = (name: string, text = texts[path] ?? '') =>
        world.run('amtool', ['check-config', path], { cwd: projectFolder(world, { ...texts, [path]: text }, name) });
      expect(check('good')).toContain('3 receivers');
      expect(() => check('misspelt', texts[path]?.replace('group_wait', 'group_waits'))).toThrow('group_waits');
    },
  );

  test('each alert goes to the right channel', async () => {
    await using world = new World();
    const folder = projectFolder(world, rendered('slack'));
    const receiver = (wake: string) =>
      world
        .run('amtool', ['config', 'routes', 'test', `--config.file=${path}`, `wake=${wake}`, 'group=shop'], {
          cwd: folder,
        })
        .trim();
    expect(['page', 'ticket', 'log'].map(receiver)).toEqual(['page', 'ticket', 'log']);
  });

  test('one dead machine with 30 servers is one message', async () => {
    await using world = new World();
    const { address, sent, post } = await startAlertmanager(world);
    const alert = (alertname: string, group: string, summary: string) => ({
      labels: { alertname, host: 'db-7', group, wake: 'page', severity: 'critical' },
      annotations: { summary },
    });
    const dependants = Array.from({ length: 30 }, (_, index) =>
      alert('RedisUnavailable', `shop-${index}`, `shop-${index} has no primary`),
    );
    const alerts = [alert('RedisHostDown', '', 'The machine db-7 does not answer'), ...dependants];
    await post(alerts);
    const states = async () =>
      ((await (await fetch(`http://${address}/api/v2/alerts`)).json()) as { status: { state: string } }[]).map(
        ({ status }) => status.state,
      );
    await eventually(
      'the others are silenced',
      async () => (await states()).filter((state) => state === 'suppressed').length === 30,
    );
    await eventually('the message is there', () => sent.length > 0);
    expect(sent).toEqual([expect.stringContaining('The machine db-7 does not answer')]);
  });

  test('a message tells resolved alerts from current ones', async () => {
    await using world = new World();
    const { sent, post } = await startAlertmanager(world);
    const [cart, shop] = ['cart', 'shop'].map((instance) => ({
      labels: { alertname: 'RedisAppWithoutRedis', instance, wake: 'page' },
      annotations: { summary: `${instance} fails.` },
    }));
    const messageAfter = async (...alerts: unknown[]) => {
      await post(alerts);
      return JSON.parse(await eventually('the message is there', () => sent.shift())).attachments[0];
    };
    expect(await messageAfter(cart, shop)).toMatchObject({ title: 'cart fails. (2 alerts)' });
    expect(await messageAfter({ ...cart, endsAt: new Date() })).toMatchObject({
      title: 'shop fails.',
      text: expect.stringMatching(/^shop fails.\nSince .*\nResolved: cart fails.\n$/),
    });
    expect(await messageAfter({ ...shop, endsAt: new Date() })).toMatchObject({ title: 'Resolved: shop fails.' });
  });
});
