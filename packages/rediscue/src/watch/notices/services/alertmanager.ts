import { alertName, faultOf } from '../../../diagnose/judge/causes/alerts/index.ts';
import { bytes, cut } from '../cut.ts';
import type { Notice } from '../notice.ts';
import { post } from '../post.ts';
import { defineService } from '../service.ts';
import { isoTime, line, plain, wordsOf } from '../words.ts';

const repeatMs = 60_000;
/** Longer than a few lost repetitions, and independent of Alertmanager's own `resolve_timeout`. */
const livesMs = 5 * repeatMs;

/** Alertmanager has no limit for them, but what it sends them to has. */
const maxTextBytes = 2_000;

const text = (value: string | null): string => cut(plain(value ?? ''), maxTextBytes, bytes);
const filled = (values: Record<string, string>): Record<string, string> =>
  Object.fromEntries(Object.entries(values).filter(([, value]) => value !== ''));

/**
 * An alert is known by its labels, and most receivers group by its name: that stays the same while it gets worse. Its
 * recipients follow from `severity` and `wake`, which may change.
 */
const labelsOf = ({ rule, cause, incident, severity, wake, group, subject }: Notice) =>
  filled({
    alertname: alertName({ id: text((rule && faultOf(rule)) ?? cause) || 'notice' }),
    incident: text(incident),
    severity,
    wake,
    group: text(group),
    instance: text(subject),
  });

const isSame = (a: object, b: object): boolean => JSON.stringify(a) === JSON.stringify(b);

interface Alert {
  labels: Record<string, string>;
  annotations: Record<string, string>;
  startsAt: string;
  /** Missing while it is open. */
  endsAt?: string;
  generatorURL?: string;
}

/** https://github.com/prometheus/alertmanager/blob/main/api/v2/openapi.yaml, `POST /api/v2/alerts`. */
export default defineService({
  name: 'alertmanager',
  limits: { everyMs: 0 },
  incidentsOnly: true,
  repeatMs,
  message(notice, before): Alert[] {
    const { event, since, at, next, cause, limit } = notice;
    const { title, link, acknowledge, points } = wordsOf({ ...notice, event: 'opened' });
    const labels = labelsOf(notice);
    const alert: Alert = {
      labels,
      annotations: filled({
        summary: title,
        description: cut(points.map(line).join('\n'), 4 * maxTextBytes, bytes),
        next: text(next),
        cause: text(cause),
        limit: text(limit),
        acknowledge: acknowledge ?? '',
      }),
      startsAt: isoTime(since),
      ...(link === null ? {} : { generatorURL: link }),
    };
    const ended = (old: Record<string, string>): Alert => ({ ...alert, labels: old, endsAt: isoTime(at) });
    const known = before === null || before.event === 'resolved' ? labels : labelsOf(before);
    if (event === 'resolved') return [ended(known)];
    if (isSame(known, labels)) return [alert];
    // It got worse. The earlier alert has other labels and would stay open, so it is ended for its recipients.
    const old = ended(known);
    return [{ ...old, annotations: { ...old.annotations, summary: `Not over: ${title}` } }, alert];
  },
  send(alerts, { url }: { url: string }, sending) {
    const alive = isoTime(sending.now + livesMs);
    const body = alerts.map((alert) => {
      const { startsAt, endsAt = alive } = alert;
      // After a clock was set back it would end before it began, which is refused.
      const [first = endsAt] = [startsAt, endsAt].toSorted();
      return { ...alert, startsAt: first, endsAt };
    });
    const endpoint = new URL(url);
    endpoint.pathname = `${endpoint.pathname.replace(/\/+$/, '')}/api/v2/alerts`;
    return post(endpoint.href, { body: JSON.stringify(body), sending });
  },
});
