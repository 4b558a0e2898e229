import type { HarmKind } from '../../../facts/servers/harm.ts';
import type { UsualStep } from './usual-step.ts';

export type Urgency =
  | 'now'
  /** A risk that is the same today as last month. */
  | 'standing-risk'
  /** Worth doing, but nothing is wrong with Redis if it isn't done. */
  | 'good-practice'
  /** The passwords of other services. */
  | 'not-about-redis';

/** What a cause does to the app. The first three explain a failing endpoint or an error in the app's log. */
export type Effect =
  /** The app can't use Redis, or its commands fail or time out. */
  | 'fails'
  /** Reads still work. */
  | 'writes-fail'
  /** The app can use Redis, but what it writes may be lost. */
  | 'data-at-risk'
  /** The app can use Redis, but so may others. */
  | 'exposed'
  /** It is the app's own failure, and doesn't explain another. */
  | 'in-app'
  /** By itself, it doesn't explain why an app fails. */
  | 'other';

/** Something that the agent reports as one event, with its consequences. */
export type Upset = 'lost-server' | 'lost-primary' | 'lost-replica' | 'lost-sentinels' | 'failed-save' | 'lost-keys';

/** A family sets these for all its causes, in `families.ts`. A row overrides them. */
export interface SharedTraits {
  /** It is about how the app connects, so watching the app overrides a guess of it from source code. */
  isAboutUse?: boolean;
  /**
   * What shows that it doesn't keep a watched app out: any good reply, or only good replies to real commands, because
   * the server greets a client as any other does.
   */
  disprovedBy?: 'reply' | 'commands' | null;
  /** It depends on credentials or certificates that only the app may have. */
  needsAppsSettings?: boolean;
  /** It is reported once for a server, and hurts every target that uses that server. */
  hitsAllTargets?: boolean;
  /** Data can be lost through it, so the first screen names it also beside a worse fault. */
  mayLoseData?: true;
}

interface Traits extends SharedTraits {
  /** Among findings of one severity, reports show the urgent ones first. */
  urgency: Urgency;
  effect: Effect;
  /** By itself it loses no data, lets nobody in and breaks no app. A healthy report only counts it. */
  isHousekeeping?: true;
  /** The lines of the account of harm that it explains: all of a kind, or those with an error code or a setting. */
  harm?: readonly (HarmKind | Uppercase<string> | 'client-output-buffer-limit')[];
  /** It explains a failed probe of the agent: a server doesn't answer, or isn't the primary. */
  failsProbe?: boolean;
  /** The first line of the report about a watched app that fails, if "gets errors" would be wrong. */
  verdict?: string;
  /** It explains why a replica that runs is not connected. */
  detachesReplica?: true;
  /**
   * For a fault that begins and ends within seconds: how long the agent's diagnoses must agree. While it is new, they
   * follow each other closely. Choose more for a fault that a deployment or a failover shows briefly.
   */
  acuteConfirmMs?: number;
  /** The agent sends a message about it, although it is only a warning. */
  opensTicket?: true;
  /** The last part of its key says what it is about. If that changes in an open incident, the agent says so. */
  isNewsIfChanged?: true;
  /** How a server refuses a write, if the cause has no alert rule of its own. The agent pages when it sees that. */
  writeRefusal?: RegExp;
  /** During these it is only a consequence, and the agent opens no incident for it. */
  follows?: readonly Upset[];
  /** Needed if an alert rule names the cause. */
  usualStep?: UsualStep;
}

/** A row of the catalogue. A finding may have another severity than its row. */
export type CauseRow = Traits &
  ({ severity: 'critical' | 'error'; failsProbe: boolean } | { severity: 'warning' | 'info' });
