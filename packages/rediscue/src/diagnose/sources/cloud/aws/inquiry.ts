import type { Json } from '../facts/json.ts';
import type { Listener } from '../provider.ts';
import type { Client } from './client.ts';
import { type Fault, faultOf } from './errors.ts';
import { type Login, refusedLogin } from './login.ts';

/** More than any account has of what is asked for. */
const maxPages = 50;
/** Calls of one kind at the same time: services of AWS take some twenty in a second. */
const sideBySide = 8;

interface Listing<T> {
  entries: T[];
  /** It was read to its end. */
  isWhole: boolean;
}

/** Calls to AWS in one region. A failed call is reported as not checked. */
export class Inquiry {
  readonly client: Client;
  readonly #profile: string | undefined;
  readonly #login: Login;
  readonly #listener: Listener;

  constructor(client: Client, login: Login, listener: Listener, profile: string | undefined) {
    this.client = client;
    this.#login = login;
    this.#listener = listener;
    this.#profile = profile;
  }

  /** The same in the region of an ARN. A plain name is one of this region. */
  whereIs(name: string): Inquiry {
    const [start, , , region = ''] = name.split(':');
    if (start !== 'arn' || region === '') return this;
    return new Inquiry(this.client.in(region), this.#login, this.#listener, this.#profile);
  }

  /** The same, but a failure is reported only when `report` is called. */
  later(): { inquiry: Inquiry; report: () => void } {
    const calls: ((listener: Listener) => void)[] = [];
    const listener: Listener = {
      report: (answer) => void calls.push((own) => own.report(answer)),
      miss: (what, why) => void calls.push((own) => own.miss(what, why)),
    };
    const report = () => {
      for (const each of calls.splice(0)) each(this.#listener);
    };
    return { inquiry: new Inquiry(this.client, this.#login, listener, this.#profile), report };
  }

  /** `command`: how to ask the same with `aws`, such as `ecs list-clusters`. */
  report(command: string, says: unknown): void {
    const profile = this.#profile === undefined ? '' : ` --profile ${this.#profile}`;
    this.#listener.report({ asked: `aws ${command} --region ${this.client.region}${profile}`, says });
  }

  miss(what: string, why: string): void {
    this.#listener.miss(`${what} in ${this.client.region}`, why);
  }

  /**
   * The answer, or null if there is none. `what` is then reported as not checked, unless `judge` takes the fault as an
   * answer.
   */
  async try<T>(what: string, work: () => Promise<T>, judge?: (fault: Fault) => boolean): Promise<T | null> {
    try {
      return await work();
    } catch (error) {
      const fault = faultOf(error);
      if (fault.is === 'login') this.#listener.miss('AWS', refusedLogin(fault.code, this.#login));
      else if (!judge?.(fault)) this.miss(what, fault.why);
      return null;
    }
  }

  /** All entries of a list that comes in pages. */
  async all<T>(
    what: string,
    page: (next: string | undefined) => Promise<{ entries: readonly T[]; next: string | null }>,
    judge?: (fault: Fault) => boolean,
  ): Promise<Listing<T>> {
    const listed = await this.try(
      what,
      async () => {
        const entries: T[] = [];
        let next: string | null | undefined;
        for (let count = 0; count < maxPages && next !== null; count += 1) {
          const found = await page(next);
          entries.push(...found.entries);
          next = found.next;
        }
        if (next !== null) this.miss(`some of the ${what}`, `there are more than ${entries.length}`);
        return { entries, isWhole: next === null };
      },
      judge,
    );
    return listed ?? { entries: [], isWhole: false };
  }
}

/** Leaves out what isn't set. */
export const given = (input: Record<string, unknown>): Json =>
  Object.fromEntries(Object.entries(input).filter(([, value]) => value !== undefined));

/** Does this for each, a few at a time. */
export async function forEach<T, R>(all: readonly T[], work: (each: T) => Promise<R>): Promise<R[]> {
  const results: R[] = [];
  let next = 0;
  const worker = async () => {
    while (next < all.length) {
      const index = next;
      next += 1;
      results[index] = await work(all[index] as T);
    }
  };
  await Promise.all(Array.from({ length: Math.min(sideBySide, all.length) }, worker));
  return results;
}
