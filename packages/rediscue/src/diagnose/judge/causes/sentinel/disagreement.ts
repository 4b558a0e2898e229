import { addressText, parseAddress } from '../../../../common/address.ts';
import { numberText } from '../../../../common/number-text.ts';
import { plural } from '../../../../common/plural.ts';
import { cite, defineCause, type TargetView } from '../define.ts';
import { type Action, fix, losingData } from '../fixes/index.ts';
import { answeredBy, endpointAt, isSameServer, keyCounts, watchersOf } from '../live/index.ts';
import { learnedFrom, monitored, primaryAt, sentinelAt, sentinelGroup } from '../topology-examples.ts';
import { monitorAgain } from './reset-monitoring.ts';

/** Each of two Sentinels names a primary of its own. The second one has this many keys. */
const twoPrimaries = (keys: number) => ({
  endpoints: {
    '192.0.2.21:26379': sentinelAt(
      '192.0.2.21:26379',
      [monitored('192.0.2.11:6379', { replicaList: [], sentinelList: [] })],
      { entry: true },
    ),
    '192.0.2.22:26379': sentinelAt(
      '192.0.2.22:26379',
      [monitored('192.0.2.31:6379', { replicaList: [], sentinelList: [] })],
      {
        learned: learnedFrom('target', 'entry', 'target'),
      },
    ),
    '192.0.2.11:6379': primaryAt('192.0.2.11:6379', learnedFrom('192.0.2.21:26379', 'primary')),
    '192.0.2.31:6379': primaryAt('192.0.2.31:6379', learnedFrom('192.0.2.22:26379', 'primary'), {
      info: { master_replid: 'e'.repeat(40), db0: `keys=${keys},expires=0,avg_ttl=0` },
    }),
  },
});

export default defineCause({
  code: 'sentinel/disagreement',
  scope: 'target',
  title: 'The Sentinels name different primaries',
  meaning:
    'Which server the application gets depends on the Sentinel that it asks. Some of its processes write to ' +
    'one server, some to another.',
  detection:
    'Every Sentinel is asked for the address of the primary, and the answers lead to different servers (by ' +
    'run id, if they can be asked). During a failover, the answers may differ for some seconds.',
  advice:
    'Find out which primary is the right one. Make the wrong Sentinels forget theirs, and monitor the right address.',
  source: 'redis.io, "High availability with Redis Sentinel", configuration propagation',
  needs: ['sentinel'],
  explains: [
    'sentinel/stale-topology',
    'sentinel/too-few',
    'sentinel/quorum-unreachable',
    'sentinel/no-replica-to-promote',
    'sentinel/slow-detection',
  ],
  reach: 'target',
  detect: (target) => {
    const watchers = watchersOf(target);
    const groups: Group[] = [];
    for (const watcher of watchers) {
      const group = groups.find(
        ([other]) =>
          other && isSame(target, addressText(answeredBy(other.primary)), addressText(answeredBy(watcher.primary))),
      );
      if (group) group.push(watcher);
      else groups.push([watcher]);
    }
    if (groups.length < 2) return null;
    const [name] = watchers.map(({ primary }) => primary.name);
    if (watchers.some(({ primary }) => primary.flags.includes('failover_in_progress')))
      return {
        undecided: `whether the Sentinels agree on the primary of "${name}"`,
        needs: 'another check in a few seconds: a failover is in progress',
      };
    const ranked = groups.toSorted((a, b) => b.length - a.length || epoch(b) - epoch(a));
    const views = groups.map(
      (group) =>
        `${group.map(({ at }) => at.subject).join(', ')} ${group.length === 1 ? 'says' : 'say'} ` +
        `${addressText(answeredBy((group[0] as (typeof watchers)[number]).primary))}`,
    );
    return {
      summary: `The Sentinels name different primaries for "${name}": ${views.join('; ')}.`,
      evidence: cite('sentinel', ...watchers.map(({ at }) => at)),
      remedies: fixes(target, ranked),
    };
  },
  examples: {
    bad: [
      {
        name: 'one Sentinel was set up with a different server',
        facts: twoPrimaries(500),
      },
      { name: 'the other server has more keys', offers: 'Back up 192.0.2.31:6379 first', facts: twoPrimaries(200_000) },
    ],
    good: [
      { name: 'all Sentinels name the same server', facts: { endpoints: sentinelGroup() } },
      {
        name: 'two names of one server',
        facts: {
          endpoints: {
            '192.0.2.21:26379': sentinelAt('192.0.2.21:26379', [monitored('192.0.2.11:6379')], { entry: true }),
            '192.0.2.22:26379': sentinelAt('192.0.2.22:26379', [monitored('redis-1.example:6379')], {
              learned: learnedFrom('192.0.2.21:26379', 'sentinel'),
            }),
            '192.0.2.11:6379': primaryAt('192.0.2.11:6379', learnedFrom('192.0.2.21:26379', 'primary')),
            'redis-1.example:6379': primaryAt('192.0.2.11:6379', learnedFrom('192.0.2.22:26379', 'primary')),
          },
        },
      },
    ],
  },
});

type Group = ReturnType<typeof watchersOf>;

/** Most Sentinels are probably right. But if another primary has more keys, that one is offered, too. */
function fixes(target: TargetView, groups: readonly Group[]): Action[] {
  const sides = groups.flatMap((group) =>
    group.slice(0, 1).map(({ primary }) => {
      const address = answeredBy(primary);
      const server = endpointAt(target, address);
      return { group, address, name: addressText(address), keys: server && keyCounts(server)?.keys };
    }),
  );
  const agreeOn = ({ group, address, name }: (typeof sides)[number]) => {
    const wrong = groups.filter((other) => other !== group).flat();
    return fix(
      `If ${name} is the right primary, make ${wrong.map(({ at }) => at.subject).join(' and ')} monitor it`,
      wrong.flatMap(({ at, primary }) => monitorAgain(at, primary, address)),
    );
  };
  const [most] = sides;
  if (most === undefined) return [];
  const [fullest = most] = sides.toSorted((one, other) => (other.keys ?? 0) - (one.keys ?? 0));
  if (most.keys === undefined || (fullest.keys ?? 0) <= most.keys) return [agreeOn(most)];
  const losing = losingData(
    agreeOn(most),
    `It has ${plural(most.keys, 'key')}, but ${fullest.name} has ${numberText(fullest.keys ?? 0)}. Back up ` +
      `${fullest.name} first: your app no longer sees its data`,
  );
  if (most.keys === 0) return [agreeOn(fullest), losing];
  return [losing, losingData(agreeOn(fullest), `Back up ${most.name} first: your app no longer sees its data`)];
}

const epoch = (group: readonly { primary: { configEpoch: number } }[]): number =>
  Math.max(...group.map(({ primary }) => primary.configEpoch));

function isSame(target: TargetView, one: string, other: string): boolean {
  if (one === other) return true;
  const at = (subject: string) => {
    const address = parseAddress(subject);
    return address === null ? undefined : endpointAt(target, address);
  };
  const [first, second] = [at(one), at(other)];
  return first !== undefined && second !== undefined && isSameServer(first, second);
}
