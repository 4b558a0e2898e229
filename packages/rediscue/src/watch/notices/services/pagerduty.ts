import { createHash } from 'node:crypto';
import { pagerDutyUrl } from '../../../config/schema/notify-services.ts';
import { characters, cut, fitting, jsonBytes } from '../cut.ts';
import { post } from '../post.ts';
import { defineService } from '../service.ts';
import { isoTime, line, plain, wordsOf } from '../words.ts';

/** https://developer.pagerduty.com/docs/events-api-v2: characters, and 512 KB in all. */
const summaryLength = 1_024;
const keyLength = 255;
const detailBytes = 100_000;

/** The severity sets the urgency only in a service with dynamic notifications. Others page for every severity. */
const severities = { page: 'critical', ticket: 'warning', log: 'info' } as const;

export default defineService({
  name: 'pagerduty',
  // Its limits change with the load, says the same page: 429 then.
  limits: { everyMs: 100 },
  incidentsOnly: true,
  pages: true,
  message(notice) {
    const { incident, event, wake, since, subject, group, rule, cause } = notice;
    const isKey = incident.length > 0 && incident.length <= keyLength;
    const dedup_key = isKey ? incident.toWellFormed() : createHash('sha256').update(incident).digest('hex');
    if (event === 'resolved') return { event_action: 'resolve', dedup_key };
    const { title, link, acknowledge, points } = wordsOf(notice);
    const links = [
      { href: acknowledge, text: 'Acknowledge in Rediscue' },
      { href: link, text: 'Open in Rediscue' },
    ].filter(({ href }) => href !== null);
    const details = points.slice(0, fitting(points.map(line), detailBytes, jsonBytes, 10).length);
    const text = (value: string | null) => cut(plain(value ?? ''), keyLength, characters);
    return {
      event_action: 'trigger',
      dedup_key,
      payload: {
        summary: cut(title, summaryLength, characters),
        source: text(subject) || 'rediscue',
        severity: severities[wake],
        timestamp: isoTime(since),
        ...(text(group) === '' ? {} : { group: text(group) }),
        ...(text(rule ?? cause) === '' ? {} : { class: text(rule ?? cause) }),
        custom_details: Object.fromEntries(
          details.map(({ name, text }, index) => [name ?? `Detail ${index + 1}`, text]),
        ),
      },
      ...(links.length === 0 ? {} : { links }),
      ...(link === null ? {} : { client_url: link }),
      client: 'Rediscue',
    };
  },
  send: (message, { key, url = pagerDutyUrl }: { key: string; url?: string }, sending) =>
    post(url, { body: JSON.stringify({ routing_key: key, ...message }), sending }),
});
