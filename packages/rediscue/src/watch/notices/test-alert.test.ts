import { expect, test } from 'vitest';
import { type Channel, wakeWarnings } from './channels.ts';
import { services } from './generated/services.ts';
import type { Service } from './service.ts';
import { resolveTestAlert, sendTestAlert } from './test-alert.ts';

function recording(name: keyof typeof services, ok = true) {
  const messages: unknown[] = [];
  const send: Service['send'] = async (message) => {
    messages.push(message);
    return ok ? { ok } : { ok, why: 'it refuses', mayRetry: false };
  };
  const service = { ...(services[name] as Service), send };
  return {
    messages,
    channel: { name: `${name} ${ok}`, service, settings: {}, wake: ['page'], problem: null } as Channel,
  };
}

test('a test alert is resolved where it has opened an incident, also after Ctrl-C', async () => {
  const all = [recording('pagerduty'), recording('goalert'), recording('slack'), recording('pagerduty', false)];
  const channels = all.map(({ channel }) => channel);
  const sentAt = Date.now();
  await resolveTestAlert(channels, await sendTestAlert(channels, sentAt), sentAt, AbortSignal.abort());
  const key = `test-${sentAt}`;
  expect(all.map(({ messages }) => messages)).toMatchObject([
    [
      { event_action: 'trigger', dedup_key: key },
      { event_action: 'resolve', dedup_key: key },
    ],
    [{ dedup: key }, { action: 'close', dedup: key }],
    [{}],
    [{}],
  ]);
});

test('a paging service that gets tickets only by default is pointed out', () => {
  const warnings = wakeWarnings([
    { service: 'goalert', urlEnv: 'A' },
    { service: 'pagerduty', keyEnv: 'B', wake: ['page', 'ticket'] },
    { service: 'slack', urlEnv: 'C' },
  ]);
  expect(warnings).toEqual([expect.stringMatching(/^goalert also gets warnings/)]);
});
