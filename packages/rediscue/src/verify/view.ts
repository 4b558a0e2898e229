import type { EndpointView, TargetView } from '../diagnose/judge/causes/view.ts';
import { projectView } from '../diagnose/judge/view.ts';
import { CheckFailed } from '../redis/checks/check.ts';
import type { Endpoint } from '../redis/target/index.ts';
import type { Subject } from './subject.ts';
import type { UsedRedis } from './used-redis.ts';

/** What the diagnosis saw of one Redis of the app; undefined if it had no time to check it. */
export const targetView = ({ facts }: Subject, { name }: UsedRedis): TargetView | undefined =>
  projectView(facts).targets.find((target) => target.name === name);

/** What the diagnosis saw of one server. Throws CheckFailed if it had no time to check it. */
export function endpointView(subject: Subject, redis: UsedRedis, { subject: address }: Endpoint): EndpointView {
  const seen = targetView(subject, redis)?.endpoint(address);
  if (seen === undefined)
    throw new CheckFailed(
      `The connection to ${address} wasn't inspected in time.`,
      'Set a longer `diagnose.budget` in rediscue.yaml.',
    );
  return seen;
}
