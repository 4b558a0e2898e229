import { setTimeout as sleep } from 'node:timers/promises';
import type { Channel } from './channels.ts';
import { deliver } from './deliver.ts';
import type { Notice } from './notice.ts';
import type { Delivery } from './service.ts';

type Sent = { name: string; delivery: Delivery }[];

/** Long enough for the service to start calling, and shorter than any escalation. */
const openMs = 15_000;

const testNotice = (now: number): Notice => ({
  incident: `test-${now}`,
  event: 'test',
  severity: 'info',
  wake: 'page',
  at: now,
  since: now,
  headline: 'This is a test of Rediscue. Nothing is wrong.',
  symptom: null,
  subject: 'test',
  group: null,
  cause: null,
  rule: null,
  value: null,
  limit: null,
  next: 'If you can read this, the channel works.',
  link: null,
  affected: [],
});

function deliverAll(channels: readonly Channel[], notice: Notice): Promise<Sent> {
  const sending = { now: notice.at, signal: new AbortController().signal };
  return Promise.all(
    channels.map(async (channel) => ({ name: channel.name, delivery: await deliver(channel, notice, null, sending) })),
  );
}

/**
 * Sends one message through every channel at once, ignoring queue, silences and quiet hours. A service's acceptance
 * doesn't prove that the message was shown. Only a person can confirm that.
 */
export function sendTestAlert(channels: readonly Channel[], now = Date.now()): Promise<Sent> {
  return deliverAll(channels, testNotice(now));
}

/**
 * Resolves the incidents that a test alert has opened: they would escalate. It waits until they were open for a while,
 * or until `hurry` is aborted. Never rejects.
 */
export async function resolveTestAlert(
  channels: readonly Channel[],
  sent: Sent,
  sentAt: number,
  hurry?: AbortSignal,
): Promise<Sent> {
  const open = channels.filter(
    ({ name, service }) => service.pages && sent.some((each) => each.name === name && each.delivery.ok),
  );
  if (open.length === 0) return [];
  const leftMs = Math.max(0, Math.min(openMs, sentAt + openMs - Date.now()));
  await sleep(leftMs, undefined, hurry && { signal: hurry }).catch(() => undefined);
  return deliverAll(open, { ...testNotice(sentAt), event: 'resolved', at: Date.now() });
}
