import { bytes, cut } from './cut.ts';
import type { Notice } from './notice.ts';
import { isoTime, linkOf, plain } from './words.ts';

/** Common receivers take 100 KB. */
const maxRecordBytes = 60_000;

/** A notice for programs: all its fields, times as ISO 8601. Long lists are cut. */
export function recordOf(notice: Notice): Record<string, unknown> {
  const { incident, event, severity, wake, at, since, affected, details = [], link } = notice;
  const text = (value: string | null) => (value === null ? null : cut(plain(value), 2_000, bytes));
  const record = {
    version: 1,
    incident: cut(plain(incident), 2_000, bytes),
    event,
    severity,
    wake,
    at: isoTime(at),
    since: isoTime(since),
    headline: text(notice.headline),
    link: linkOf(link),
    ...(notice.acknowledge && { acknowledge: linkOf(notice.acknowledge) }),
    next: text(notice.next),
    symptom: text(notice.symptom),
    subject: text(notice.subject),
    group: text(notice.group),
    value: text(notice.value),
    limit: text(notice.limit),
    cause: text(notice.cause),
    rule: text(notice.rule),
    affectedCount: affected.length,
  };
  let left = maxRecordBytes - Buffer.byteLength(JSON.stringify(record));
  const first = (texts: readonly string[]): string[] => {
    const taken: string[] = [];
    for (const each of texts) {
      const value = cut(plain(each), 1_000, bytes);
      left -= Buffer.byteLength(JSON.stringify(value)) + 1;
      if (left < 0) break;
      taken.push(value);
    }
    return taken;
  };
  return { ...record, details: first(details), affected: first(affected) };
}
