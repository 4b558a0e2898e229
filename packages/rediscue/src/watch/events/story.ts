import type { Step } from '../incidents/step.ts';
import type { Incident } from '../store/tables/incidents.ts';
import type { LostKeys } from './lost-keys.ts';
import type { LostPart } from './lost-parts.ts';
import type { FailureMode } from './server.ts';

/**
 * An incident that is made of events. Plain data: it is stored with its incident, so that a restarted agent can
 * continue it.
 */
export type Story = Failover | Interruption | Blackout | Departure | DataLoss;

interface StorySubject {
  group: string;
  since: number;
}

/** A diagnosis's finding on the server while it failed. */
export interface Finding {
  code: string;
  summary: string;
  step: Step | null;
}

/** A primary failed, and another server took over. */
export interface Failover extends StorySubject {
  kind: 'failover';
  server: string;
  mode: FailureMode;
  command: string | null;
  finding: Finding | null;
  successor: string;
  promotedAt: number;
  /** The applications of the old primary. */
  apps: readonly string[];
  /** The ones that haven't been seen on the new primary. */
  missing: readonly string[];
  /** When the first of them was seen on the new one. */
  followedAt: number | null;
  /** How many replicas the old primary had. */
  replicas: number;
  /** It was back before a probe failed, so only its restart was seen. */
  isOnlyRestart?: true;
}

/** A primary restarted or stood still, and is still the primary. */
export interface Interruption extends StorySubject {
  kind: 'interruption';
  server: string;
  mode: FailureMode | 'restarted';
  command: string | null;
  backAt: number;
  /** Null: it was back before a probe failed. */
  waitedMs: number | null;
  keys: number | null;
}

/** The primary and all its replicas died, while their Sentinels or the other nodes of their cluster run. */
export interface Blackout extends StorySubject {
  kind: 'blackout';
  /** The primary first. */
  servers: readonly string[];
  /** Null while it lasts. */
  waitedMs: number | null;
}

/** Replicas or Sentinels are gone, while the primary works. */
export interface Departure extends StorySubject {
  kind: 'replicas' | 'sentinels';
  servers: readonly string[];
}

export interface DataLoss extends StorySubject {
  kind: 'data-loss';
  losses: readonly (LostKeys & { server: string; restores: number; parts?: readonly LostPart[]; isCache?: true })[];
  waitedMs: number | null;
  /** When a probe saw the keys last. Earlier releases didn't store it. */
  intactAt?: number;
  hadAppendOnlyFile: boolean;
  /** A message has said where the keys can be restored from, with all sources checked. */
  isSettled?: boolean;
}

/** Evicted keys are a story of their own, so that their ticket doesn't hide the page about a flush. */
export const isEviction = (story: Story): boolean => story.kind === 'data-loss' && story.losses[0]?.by === 'eviction';

export const lostPartsOf = (story: Story | null): LostPart[] =>
  story?.kind === 'data-loss' ? story.losses.flatMap(({ parts = [] }) => parts) : [];

/** Null for an incident of an alert or a diagnosis. */
export const storyIn = ({ details }: Pick<Incident, 'details'>): Story | null =>
  (details as { story?: Story } | null)?.story ?? null;

/** For how long writes failed, in ms. Null: none was seen to fail, or an earlier release stored the incident. */
export const outageMsOf = ({ details }: Pick<Incident, 'details'>): number | null =>
  (details as { outageMs?: number | null } | null)?.outageMs ?? null;

export function waitedMsOf(story: Story): number | null {
  // One that was over between two probes was not timed.
  if (story.kind === 'failover' && story.promotedAt > story.since)
    return Math.round((story.followedAt ?? story.promotedAt) - story.since);
  return 'waitedMs' in story ? story.waitedMs : null;
}

/** The servers that it is about. */
export function serversOf(story: Story): readonly string[] {
  if (story.kind === 'data-loss') return story.losses.map(({ server }) => server);
  return 'servers' in story ? story.servers : [story.server];
}
