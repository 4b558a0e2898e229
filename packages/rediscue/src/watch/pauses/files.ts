import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { readObjects, removeObject, writeObject } from '../agent/object-files.ts';

/** Planned work: no alerts are sent, and no scheduled task or automatic run starts. It ends by itself. */
export interface Pause {
  /** Only automatic runs wait, of everything: a run may change any server. Null: alerts and tasks wait, too. */
  only: 'runs' | null;
  /** The group as in `Subject`; null for everything that is watched. */
  group: string | null;
  /** Milliseconds since 1970. */
  from: number;
  until: number;
  by: string;
  reason: string | null;
  /** The person who ended it early. */
  endedBy: string | null;
}

/** One that begins later than now is from before the clock was set back: it could last far too long. */
const clockSlackMs = 60_000;

export const isPausedAt = (now: number, { from, until }: Pause): boolean => from - clockSlackMs <= now && now < until;

/** One file for each group. The agent removes those that are over. Earlier releases know the first folder alone. */
const folderIn = (home: string, only: Pause['only']): string => join(home, only === null ? 'paused' : 'paused-runs');
const nameOf = ({ group }: Pick<Pause, 'group'>): string =>
  createHash('sha256').update(JSON.stringify(group)).digest('hex').slice(0, 16);

export const readPauses = async (home: string, only: Pause['only'] = null): Promise<Pause[]> =>
  (await readObjects(folderIn(home, only))).flatMap((object) => pauseIn(object, only) ?? []);

/** The active pauses of every kind. */
export const currentPauses = async (home: string, now: number): Promise<Pause[]> =>
  [...(await readPauses(home)), ...(await readPauses(home, 'runs'))].filter((pause) => isPausedAt(now, pause));

/** Takes the place of an older one of the same group. */
export const writePause = (home: string, pause: Pause): Promise<void> =>
  writeObject(folderIn(home, pause.only), nameOf(pause), pause);

export const removePause = (home: string, pause: Pause): Promise<void> =>
  removeObject(folderIn(home, pause.only), nameOf(pause));

/** Null for an invalid object, which must not silence anything. */
function pauseIn(object: Partial<Pause>, only: Pause['only']): Pause | null {
  const { group = null, from, until, by, reason = null, endedBy = null } = object;
  const isWhole = typeof from === 'number' && typeof until === 'number' && typeof by === 'string';
  return isWhole ? { only, group, from, until, by, reason, endedBy } : null;
}
