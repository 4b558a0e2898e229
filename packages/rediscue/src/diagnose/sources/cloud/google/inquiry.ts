import type { z } from 'zod';
import { CallFailed } from '../call.ts';
import type { CloudFacts } from '../facts/index.ts';
import type { Listener } from '../provider.ts';
import { type Api, refusalOf } from './api.ts';

type RefusedCall = Omit<NonNullable<z.input<typeof CloudFacts>['refusals']>[number], 'provider'>;

/** One look-up: where it asks, and who hears of it. */
export class Inquiry {
  readonly api: Api;
  readonly listener: Listener;
  #isExpired = false;

  constructor(api: Api, listener: Listener) {
    this.api = api;
    this.listener = listener;
  }

  /** Google refused something, which explains a fault. */
  refused(asked: string, refusal: RefusedCall): void {
    const { project, login } = this.api;
    const own = { provider: 'google' as const, project, identity: refusal.is === 'denied' ? login.account : null };
    this.listener.report({ asked, says: { schema: 1, refusals: [{ ...own, ...refusal }] } });
  }

  /**
   * Something could not be asked. `role` is the smallest ready-made one that allows it, and `command` gives a role for
   * this thing alone.
   */
  missed(what: string, error: unknown, role: string, { command }: { command?: string } = {}): void {
    const { project, login } = this.api;
    const refusal = refusalOf(error);
    if (refusal === 'expired') {
      // Every call fails then.
      if (!this.#isExpired) this.listener.miss('Google Cloud', 'your login has expired: run `gcloud auth login`');
      this.#isExpired = true;
      return;
    }
    const { account } = login;
    const member = `${account?.endsWith('gserviceaccount.com') ? 'serviceAccount' : 'user'}:${account}`;
    const bind = command ?? `gcloud projects add-iam-policy-binding ${project}`;
    const grant = `${bind} --member ${member} --role ${role}`;
    const denied = `your account needs the role ${role}${account === null ? '' : `: \`${grant}\``}`;
    const isLimited = error instanceof CallFailed && error.status === 429;
    const other = isLimited ? 'Google Cloud limits your requests: try again in a minute' : (error as Error).message;
    this.listener.miss(what, refusal === 'denied' ? denied : other);
  }
}
