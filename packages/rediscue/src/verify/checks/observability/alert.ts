import { CheckFailed } from '../../../redis/checks/check.ts';
import { resolveTestAlert, sendTestAlert } from '../../../watch/notices/test-alert.ts';
import { defineCheck } from '../../check.ts';
import { alertByAlertmanager, alertmanagerOf } from '../../monitoring/alert-by-alertmanager.ts';
import { waitForArrival } from '../../monitoring/arrival.ts';
import type { Subject } from '../../subject.ts';

const timeoutMs = 5000;

export default defineCheck({
  name: 'alert',
  category: 'observability',
  level: 'gate',
  what: 'An alert reaches a person.',
  causes: [],
  disturbs: () => 'Sends a test alert to whoever is on call.',
  run: async (subject) => {
    const [redis] = subject.redis;
    let summary = '';
    // An alert about a Redis that doesn't exist proves nothing.
    const servers = await redis.counted({ echo: 1 }, async () => {
      const connection = await redis.asApp();
      await connection.call(['ECHO', 'alert'], { timeoutMs, signal: subject.signal });
      connection.close();
      const { prometheus, alert } = subject.settings;
      const isOwn = prometheus === undefined && alert?.alertmanager === undefined && subject.channels.length > 0;
      summary = isOwn
        ? await alertByChannels(subject)
        : await alertByAlertmanager(await alertmanagerOf(subject), subject);
    });
    return { summary, servers };
  },
});

/** Sends a test alert as `rediscue watch` sends alerts. Every channel has to accept it. */
async function alertByChannels(subject: Subject): Promise<string> {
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
