import type { z } from 'zod';
import type { FilePlace } from '../../../../facts/index.ts';
import { type Part, parts } from './schema.ts';

export type Kind = keyof typeof parts;

/** Everything that was understood, each with the document it is in. May hold secrets. */
export type CollectedFacts = { [K in Kind]: (Part<K> & { place: FilePlace })[] } & {
  /** Passwords that came without their instance: `gcloud redis instances get-auth-string`. */
  passwords: string[];
};

export const nothingCollected = (): CollectedFacts => ({
  instances: [],
  services: [],
  revisions: [],
  connectors: [],
  firewalls: [],
  secrets: [],
  subnets: [],
  refusals: [],
  listings: [],
  passwords: [],
});

/** Keeps what one document says. Its functions return true: something was understood. */
export class Keeper {
  readonly all: CollectedFacts;
  readonly place: FilePlace;

  constructor(all: CollectedFacts, place: Keeper['place']) {
    this.all = all;
    this.place = place;
  }

  /** Fields that aren't given stay unknown. */
  keep<K extends Kind>(kind: K, given: z.input<(typeof parts)[K]>): true {
    (this.all[kind] as unknown[]).push({ ...parts[kind].parse(given), place: this.place });
    return true;
  }

  keepPasswords(...passwords: string[]): true {
    this.all.passwords.push(...passwords);
    return true;
  }
}
