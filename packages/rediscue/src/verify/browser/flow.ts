import type { StepSettings } from '../../config/schema/verify-browser.ts';
import { CheckFailed } from '../../redis/checks/check.ts';
import type { Subject } from '../subject.ts';

/** What users do in the app. Throws CheckFailed if nobody has said it. */
export function flowOf({ settings: { flow } }: Subject): readonly StepSettings[] {
  if (flow !== undefined) return flow;
  throw new CheckFailed(
    "It isn't known what users do in your app.",
    'Set `verify.flow` in rediscue.yaml to a list of steps, such as `- open: /`, `- click: Send` and `- see: Sent`.',
  );
}
