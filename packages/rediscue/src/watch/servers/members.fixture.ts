import { endpointAt, parseTarget } from '../../redis/target/index.ts';
import type { Member } from '../agent/members.ts';
import type { ProbeResult } from '../probes/server-probe.ts';
import { unknownState } from '../probes/server-state.ts';

export const now = Date.parse('2026-12-21T12:00:00Z');

interface MemberOptions extends Partial<ProbeResult> {
  group?: string;
  /** What the application is given; the server itself if nothing is said. */
  url?: string;
}

/** A server with its last answer, as the agent knows it. */
export function member(
  instance: string,
  { group = 'shop', url = `redis://${instance}`, ...last }: MemberOptions = {},
): Member {
  const [host = '', port = ''] = instance.split(/:(?=\d+$)/);
  const target = parseTarget(url, { kind: 'environment', name: 'REDIS_URL', place: { file: '.env', line: 3 } });
  const isSentinel = last.role === 'sentinel';
  const subject = { kind: isSentinel ? 'sentinel' : 'server', group, host, instance } as const;
  const planned = { endpoint: endpointAt(host, Number(port)), target, isSentinel, isAbsent: false, isMissed: false };
  const answer = { at: now, isUp: true, latencyMs: 0.4, failure: null, clients: null, samples: [], ...unknownState };
  return {
    planned: { subject, ...planned, targets: [target.fact.name] },
    last: { ...answer, role: 'primary', version: '7.2.5', ...last },
    ...(last.isUp === false ? { failures: 3, lostAt: now } : { failures: 0, lostAt: null }),
  };
}

/** One that was not asked yet. */
export const unasked = (instance: string): Member => ({ ...member(instance), last: null });
