import type { EndpointView, TargetView } from '../diagnose/judge/causes/view.ts';
import { projectView } from '../diagnose/judge/view.ts';
import { CheckFailed } from '../redis/checks/check.ts';
import type { Endpoint } from '../redis/target/index.ts';
import type { Subject } from './subject.ts';
import type { UsedRedis } from './used-redis.ts';

/** What the diagnosis saw of one Redis of the app; undefined if it had no time to check it. */
export const targetView = ({ facts }: Subject, { name }: UsedRedis): TargetView | undefined =>
  projectView(facts).targets.find((target) => target.name === name);

/** Each address that the app's writes go to. Behind a proxy, that is also the primary's own. */
export async function writtenViews(subject: Subject, redis: UsedRedis): Promise<[Endpoint, EndpointView][]> {
  const { servers } = redis;
  const own = (await redis.writable()).map((at): [Endpoint, EndpointView] => [at, endpointView(subject, redis, at)]);
  if (servers === redis) return own;
  return [...own, ...(await writtenViews({ ...subject, facts: await subject.inspect(servers.target) }, servers))];
}

/** A sentence for a check of the network that couldn't get past a proxy. Otherwise none. */
export const uncheckedPart = ({ behind }: UsedRedis): string[] =>
  behind?.kind === 'unreachable' ? ['Not checked: the primary behind that address.'] : [];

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
