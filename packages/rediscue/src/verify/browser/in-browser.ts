import type { Browser } from 'playwright-core';
import type { StepSettings } from '../../config/schema/verify-browser.ts';
import type { Proof } from '../../redis/checks/check.ts';
import { CheckFailed } from '../../redis/checks/check.ts';
import type { Subject } from '../subject.ts';
import { withBrowser } from './launch.ts';
import { Traffic } from './traffic.ts';

/** Uses the app in a browser. Throws CheckFailed if that fails, or if Redis has no part in it. */
export async function inBrowser(subject: Subject, use: (browser: Browser) => Promise<string>): Promise<Proof> {
  using traffic = await Traffic.watch(subject.redis);
  // The start of the browser is long enough to measure background traffic.
  return await withBrowser(subject, async (browser) => {
    await traffic.begin();
    const summary = await use(browser);
    const { isMore, servers } = await traffic.end();
    if (isMore) return { summary, servers };
    throw new CheckFailed(
      'Everything in `verify.flow` worked, but Redis executed nothing for it.',
      'The app uses another server, or none for these steps. Add steps that need Redis.',
      { servers },
    );
  });
}

/** What users do in the app. Throws CheckFailed if `verify.flow` isn't set. */
export function flowOf({ settings: { flow } }: Subject): readonly StepSettings[] {
  if (flow !== undefined) return flow;
  throw new CheckFailed(
    "It isn't known what users do in your app.",
    'Set `verify.flow` in rediscue.yaml to a list of steps, such as `- open: /`, `- click: Send` and `- see: Sent`.',
  );
}
