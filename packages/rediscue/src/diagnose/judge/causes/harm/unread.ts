import type { NotChecked } from '../../../../facts/index.ts';
import type { EndpointView } from '../define.ts';
import { isSentinel } from '../live/index.ts';

/** The parts of the account that a server doesn't show. Without them, an empty account says little. */
export function unreadHarm(at: EndpointView): NotChecked[] {
  if (isSentinel(at)) return [];
  const info = at.value('info');
  if (at.get('info')?.state === 'refused') return [{ what: at.subject, why: 'it refused INFO' }];
  if (info === undefined) return [{ what: at.subject, why: "it didn't answer INFO" }];
  const sources = [
    ['refused commands', 'INFO has no errorstats', at.info('total_error_replies') !== undefined],
    [
      'refused commands',
      'Redis stopped counting errors, because scripts returned too many kinds. CONFIG RESETSTAT starts it again',
      at.info('errorstat_ERRORSTATS_DISABLED') === undefined,
    ],
    ['flushes', 'INFO has no commandstats', Object.keys(info).some((field) => field.startsWith('cmdstat_'))],
    ['stalls', "its slow log couldn't be read", at.value('slowlog') !== undefined],
    ['stalls', 'its slow log is off', !at.config('slowlog-log-slower-than')?.startsWith('-')],
  ] as const;
  return sources.flatMap(([what, why, isRead]) => (isRead ? [] : { what: `${what} of ${at.subject}`, why }));
}
