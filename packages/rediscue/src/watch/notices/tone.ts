import type { Notice } from './notice.ts';

export type Tone = 'bad' | 'warning' | 'good' | 'neutral';

/** The colour class of a message. */
export function toneOf({ event, severity }: Notice): Tone {
  if (event === 'resolved' || event === 'ready') return 'good';
  if (event === 'summary' || event === 'test' || severity === 'info') return 'neutral';
  return severity === 'critical' ? 'bad' : 'warning';
}
