import type { ConsumerFact } from '../../../facts/index.ts';
import { bypassedInCode } from '../causes/declared/seen-working.ts';
import { olderPods, podAppsOf } from '../causes/live/index.ts';
import { isUntrusted } from '../causes/tls/certificate.ts';
import type { EndpointView, TargetView } from '../causes/view.ts';
import { answers, isInLog } from './contact.ts';
import { type Guess, guessAbout, guessText } from './guesses.ts';
import { type WrongPlace, wrongPlaceOf } from './wrong-place.ts';

/** Something in the files that could undo a fault. */
interface Reservation {
  kind: NonNullable<ConsumerFact['doubt']>['kind'] | 'authority' | 'older-pods' | 'bypassed';
  place: NonNullable<ConsumerFact['doubt']>['place'];
}

type Doubt = WrongPlace | Reservation | Guess;

const known = new WeakMap<TargetView, Doubt | null>();

/** Why a fault of this target may not be one of the application. */
export function doubtOf(target: TargetView): Doubt | null {
  if (!known.has(target)) known.set(target, wrongPlaceOf(target) ?? reservationOf(target) ?? guessAbout(target));
  return known.get(target) ?? null;
}

/** There is none about a server that works, about one that the app's log shows failing, or about its only Redis. */
function reservationOf(target: TargetView): Reservation | null {
  const { consumers, entries, project } = target;
  const [first] = consumers;
  const older = onlyOlderPods(target);
  if (older) return older;
  const bypassed = bypassedInCode(target);
  if (bypassed && !wasSeenInUse(target)) return { kind: 'bypassed', place: bypassed };
  if (first === undefined || !consumers.every(({ doubt, authorityAt }) => doubt ?? authorityAt)) return null;
  if (isInLog(target) || wasSeenInUse(target)) return null;
  if (first.authorityAt && consumers.every(({ authorityAt }) => authorityAt) && entries.some(isOnlyUntrusted))
    return { kind: 'authority', place: first.authorityAt };
  if (first.doubt === undefined || entries.some(answers) || !consumers.every(({ doubt }) => doubt)) return null;
  if (consumers.every(({ looked }) => looked === 'not')) return first.doubt;
  return project.targets.some((other) => other.entries.some(answers)) ? first.doubt : null;
}

/** The present password is refused, but no pod has been given it yet. */
function onlyOlderPods(target: TargetView): Reservation | null {
  const apps = podAppsOf(target);
  const [first] = apps;
  if (first === undefined || isInLog(target)) return null;
  const isRefused = target.endpoints.some((at) => at.get('auth')?.outcome === 'rejected');
  return isRefused && apps.every((app) => app.pods.every((pod) => pod.ready && olderPods(app)?.pods.includes(pod)))
    ? { kind: 'older-pods', place: first.place }
    : null;
}

function isOnlyUntrusted(at: EndpointView): boolean {
  const tls = at.get('tls');
  if (!tls?.asked || tls.verificationOff || tls.ownFileProblem || tls.nameMismatch) return false;
  return isUntrusted(tls) && !/EXPIRED|NOT_YET_VALID|REVOKED/.test(tls.verifyError ?? '');
}

const wasSeenInUse = ({ machine, name }: TargetView): boolean =>
  machine.get('appTrace')?.connections.some(({ target }) => target === name) ?? false;

/** A clause for people, without a capital letter or a full stop. */
export function doubtText(doubt: Doubt): string {
  if (doubt.kind === 'wrong-place') return doubt.why;
  if ('app' in doubt) return guessText(doubt);
  const { file, line } = doubt.place;
  const at = line === undefined ? file : `${file}:${line}`;
  return {
    condition: `your app may never use this address: it depends on a condition (${at})`,
    'built-in': `your app may never use this address: ${at} holds built-in defaults, which other settings can replace`,
    'later-file': `your app may never use this address: its container also gets ${at}`,
    library: `your app may never use this address: ${at} has no entry point, and may be a library`,
    variable: `your app may never use this address: a variable in ${at} probably replaces it`,
    bypassed: `your app may never use the address in ${at}: it is connected to Redis at another one`,
    'older-pods': "your app's pods started before its password was last written, so they may work until they restart",
    authority: `your app may trust the certificate: ${at} names a CA. To check with it, set REDIS_TLS_CA_FILE`,
  }[doubt.kind];
}
