import { instantOf } from '../../config/schema/instant.ts';
import type { SilenceSettings } from '../../config/schema/watch-notify.ts';
import { alertName } from '../../diagnose/judge/causes/alerts/alert-name.ts';
import type { Notice } from './notice.ts';

/** When the last silence ends that concerns the notice now; null where none does. */
export function silencedUntil(silences: readonly SilenceSettings[], notice: Notice, now: number): number | null {
  const ends = silences
    .filter(({ from }) => from === undefined || instantOf(from) <= now)
    .filter((silence) => matches(silence, notice))
    .map(({ until }) => instantOf(until))
    .filter((end) => end > now);
  return ends.length === 0 ? null : Math.max(...ends);
}

/** A notice about several groups is only silenced if all of them are. */
const matches = (silence: SilenceSettings, notice: Notice): boolean =>
  (['group', 'subject', 'rule', 'cause'] as const).every((key) => {
    const pattern = silence[key];
    const texts = (key === 'group' && notice.groups) || [notice[key] ?? ''];
    if (pattern === undefined || texts.every((text) => fits(pattern, text))) return true;
    // The manual and Prometheus have this name of a rule.
    return key === 'rule' && notice.rule !== null && fits(pattern, alertName({ id: notice.rule }));
  });

/** `*` matches any text. The parts between the stars are searched in order, so no pattern takes long. */
export function fits(pattern: string, text: string): boolean {
  const [first = '', ...rest] = pattern.split('*');
  const last = rest.pop();
  if (last === undefined) return text === pattern;
  if (!text.startsWith(first) || !text.endsWith(last) || text.length < first.length + last.length) return false;
  let at = first.length;
  for (const part of rest) {
    const found = text.indexOf(part, at);
    if (found === -1) return false;
    at = found + part.length;
  }
  return at <= text.length - last.length;
}
