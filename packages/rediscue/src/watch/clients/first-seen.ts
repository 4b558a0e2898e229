import { type ClientGroup, otherClients } from './group.ts';

type ClientIdentity = Pick<ClientGroup, 'name' | 'user' | 'address'>;

/** More are not remembered. Those that were not there for longest are forgotten first. */
const maxRemembered = 2_000;

/** When each client of each server came for the first time, also over restarts of the agent. */
export class FirstSeen {
  readonly #times = new Map<string, number>();
  /** A new client has appeared. */
  hasNews = false;

  constructor(saved: readonly (readonly [string, number])[] = []) {
    for (const [key, at] of saved) this.#times.set(key, at);
  }

  see(instance: string, groups: readonly ClientGroup[], now: number): void {
    for (const group of groups) {
      if (group.name === otherClients) continue;
      const key = keyOf(instance, group);
      const known = this.#times.get(key);
      this.hasNews ||= known === undefined;
      // The last one is the one that was there last.
      this.#times.delete(key);
      this.#times.set(key, Math.min(known ?? now, now - group.ageSeconds * 1000));
    }
    for (const key of this.#times.keys()) {
      if (this.#times.size <= maxRemembered) break;
      this.#times.delete(key);
    }
  }

  at(instance: string, about: ClientIdentity): number | null {
    return this.#times.get(keyOf(instance, about)) ?? null;
  }

  save(): [string, number][] {
    this.hasNews = false;
    return [...this.#times];
  }
}

const keyOf = (instance: string, { name, user, address }: ClientIdentity): string =>
  JSON.stringify([instance, name, user, address]);
