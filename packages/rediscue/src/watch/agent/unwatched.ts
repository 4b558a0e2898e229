import { listed } from '../../common/text/listed.ts';
import type { OwnProblem } from '../incidents/index.ts';
import type { Incident } from '../store/tables/incidents.ts';
import type { PlannedServer } from './plan.ts';

/** Why a server isn't probed, as the second half of a sentence. */
export const unwatchedTexts = {
  'no-token': "Rediscue can't get a token to log in",
  'no-password': 'it needs a password, and nothing shows that your app loads the env file that has one',
  unverified: 'something answers there again, and gets no password until Rediscue has checked what it is',
  late: '`rediscue watch` itself is too slow to get an answer',
  bug: 'the probe failed because of a bug in Rediscue',
} as const;

const restartStep = 'Read the error in the output of `rediscue watch`, fix it, and restart the agent';

const unwatchedSteps: Readonly<Record<Unwatched['reason'], string>> = {
  'no-token':
    "Log in to the provider again as the user who runs `rediscue watch`, or fix the target's `passwordCommand`",
  'no-password': 'Keep the address and the password in one env file, or set REDIS_PASSWORD for `rediscue watch`',
  unverified: restartStep,
  late: 'Stop other programs on the machine of `rediscue watch`, or give it more CPU',
  bug: 'Restart `rediscue watch`, and report the bug with its output',
};

export interface Unwatched {
  since: number;
  reason: keyof typeof unwatchedTexts;
  why: string;
}

/** The fields of a server in `Members` that this file reads. */
interface Member {
  planned: PlannedServer;
  last: object | null;
  unwatched?: Unwatched | undefined;
}

/** The servers that the agent knows and can't probe. */
export const unwatchedOf = (members: Iterable<Member>): (Unwatched & { instance: string })[] =>
  [...members].flatMap(({ planned, unwatched }) =>
    unwatched === undefined ? [] : [{ instance: planned.subject.instance, ...unwatched }],
  );

/** `a:1 and b:1 are unwatched` */
export const unwatchedSentence = (servers: readonly { instance: string }[]): string =>
  `${listed(servers.map(({ instance }) => instance))} ${servers.length === 1 ? 'is' : 'are'} unwatched`;

/** Whether an incident says that the agent can't see everything. Such an incident says nothing about Redis. */
export const isBlindSpot = ({ rule, group, subject }: Incident): boolean =>
  rule === null && group === null && /^(?:busy|diagnoses|unwatched-.+)$/.test(subject);

/** A token service or a diagnosis may fail once. */
const unwatchedMs = 30_000;
const undiagnosedMs = 120_000;

interface Situation {
  members: Iterable<Member>;
  open: readonly Incident[];
  /** Since when diagnoses fail, and why. */
  failure: { since: number; code: string; message: string; hint?: string | null | undefined } | null;
}

/** What to report about gaps in the watching. If the agent is only too slow, the one message about that covers them. */
export function blindSpots(situation: Situation, now: number): OwnProblem[] {
  const members = [...situation.members];
  const open = situation.open.filter((incident) => isBlindSpot(incident) && incident.subject !== 'busy');
  const isOpen = (id: string) => open.some(({ subject }) => subject === id);
  const byReason = Map.groupBy(unwatchedOf(members), ({ reason }) => reason);
  const { failure } = situation;
  const isSlow = failure?.code === 'watch/too-slow';
  const problems: OwnProblem[] = [];
  for (const [reason, servers] of byReason) {
    const [id, since] = [`unwatched-${reason}`, Math.min(...servers.map((each) => each.since))];
    const isCovered = reason === 'late' || (reason === 'unverified' && (isSlow || failure === null));
    if (isCovered || (now - since < unwatchedMs && !isOpen(id))) continue;
    const headline = `${unwatchedSentence(servers)}: ${unwatchedTexts[reason]}. A fault there would go unnoticed.`;
    problems.push({ id, since, headline, cause: null, next: unwatchedSteps[reason] });
  }
  const hasOwnMessage = isSlow || (failure?.code === 'config/no-token' && byReason.has('no-token'));
  if (failure !== null && !hasOwnMessage && (now - failure.since >= undiagnosedMs || isOpen('diagnoses'))) {
    const what = members.length === 0 ? 'watches no server' : "still probes your servers, but can't diagnose them";
    const headline = `\`rediscue watch\` ${what}: ${failure.message}`;
    const next = failure.hint ?? (failure.code === 'config/no-token' ? unwatchedSteps['no-token'] : restartStep);
    problems.push({ id: 'diagnoses', since: failure.since, headline, cause: null, next });
  }
  // After a restart, nothing is over before it was tried again.
  const isUnknown = members.some(({ last, unwatched }) => last === null && unwatched === undefined);
  const kept = open.filter(({ subject }) => isUnknown && !problems.some(({ id }) => id === subject));
  return [
    ...problems,
    ...kept.map(({ subject: id, opened: since, headline }) => ({ id, since, headline, cause: null, next: null })),
  ];
}
