import { CheckFailed } from '../../redis/checks/check.ts';
import { resolveTestAlert, sendTestAlert } from '../../watch/notices/test-alert.ts';
import type { Subject } from '../subject.ts';
import { waitForArrival } from './arrival.ts';

/** Sends a test alert as `rediscue watch` sends alerts. Every channel has to accept it. */
export async function alertByChannels(subject: Subject): Promise<string> {
  const sentAt = Date.now();
  const sent = await sendTestAlert(subject.channels, sentAt);
  try {
    for (const { name, delivery } of sent)
      if (!delivery.ok)
        throw new CheckFailed(
          `The channel ${name} gets no alerts: ${delivery.why}.`,
          'See `watch.notify` in rediscue.yaml.',
        );
    const names = sent.map(({ name }) => name).join(', ');
    return await waitForArrival(`test-${sentAt}`, `A test alert was accepted by ${names}.`, subject);
  } finally {
    await resolveTestAlert(subject.channels, sent, sentAt, subject.signal);
  }
}
