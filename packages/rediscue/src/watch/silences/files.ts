import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { instantOf } from '../../config/schema/instant.ts';
import type { SilenceSettings } from '../../config/schema/watch-notify.ts';
import { readObjects, removeObject, writeObject } from '../agent/object-files.ts';

/** One that a person made while the agent runs. Those of rediscue.yaml have no ID. */
export interface Silence extends SilenceSettings {
  id: string;
  by: string;
}

/** The fields by which a silence matches an alert. */
export const matchers = ['group', 'subject', 'rule', 'cause'] as const;

const folderIn = (home: string): string => join(home, 'silenced');

/** The active silences, the first to end first. Expired ones are deleted. */
export async function readSilences(home: string, now: number): Promise<Silence[]> {
  const all = (await readObjects(folderIn(home))).filter(isSilence);
  const current = all.filter(({ until }) => instantOf(until) > now);
  for (const { id } of all.filter((each) => !current.includes(each))) await endSilence(home, id);
  return current.toSorted((one, other) => instantOf(one.until) - instantOf(other.until));
}

export async function makeSilence(home: string, silence: Omit<Silence, 'id'>): Promise<Silence> {
  const made = { id: randomBytes(4).toString('hex'), ...silence };
  await writeObject(folderIn(home), made.id, made);
  return made;
}

export const endSilence = (home: string, id: string): Promise<void> => removeObject(folderIn(home), id);

/** An invalid object must not silence anything. */
const isSilence = (object: object): object is Silence => {
  const { id, until, by, ...rest } = object as Partial<Silence>;
  return (
    /^[0-9a-f]{8}$/.test(id ?? '') &&
    typeof until === 'string' &&
    typeof by === 'string' &&
    matchers.some((name) => typeof rest[name] === 'string')
  );
};

/** `memory-near-limit of cache` */
export function silenceText({ group, subject, rule, cause }: Pick<SilenceSettings, (typeof matchers)[number]>): string {
  const about = [subject, group].filter((name) => name !== undefined).join(' in ');
  const what = [rule, cause].filter((name) => name !== undefined).join(' and ') || 'Everything';
  return about === '' ? what : `${what} of ${about}`;
}
