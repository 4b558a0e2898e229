import { commandName } from '../../../../common/redis/command-kinds.ts';
import { listed } from '../declared/server.ts';
import { cite, defineCause, type EndpointView, type TargetView } from '../define.ts';
import { changeUser, fix } from '../fixes/index.ts';
import { byLastingNames, isSameServer, isSentinel, isUsable, watchersOf } from '../live/index.ts';

interface Gap {
  at: EndpointView;
  user: string;
  rules: readonly string[];
}

const helloRule = '&__sentinel__:hello';
/** These abort the transaction that has SLAVEOF. Without MULTI there is none, and each command runs by itself. */
const ofTransaction = ['+exec', '+config|rewrite', '+client|kill'];

const findFatal = (lacks: readonly string[]): string[] =>
  lacks.includes('+multi') ? lacks.filter((rule) => rule !== '+multi' && !ofTransaction.includes(rule)) : [...lacks];

/** The first eight characters, as in the names of their connections. */
const listSentinelIds = (target: TargetView): string[] =>
  watchersOf(target)
    .flatMap(({ at, primary }) => [at.value('sentinel')?.myId, ...primary.sentinelList.map(({ runId }) => runId)])
    .flatMap((id) => id?.slice(0, 8) ?? []);

/**
 * Any client can name itself like a Sentinel, and must not get more rights by that. So its ID has to be that of a
 * Sentinel which has no other user there. If no Sentinel was asked, the user's name has to say what it is for.
 */
function findGaps(at: EndpointView): Gap[] {
  const [users, known] = [at.get('acl')?.sentinelUsers ?? [], listSentinelIds(at.target)];
  return users.flatMap(({ name, ids, lacks }) => {
    const isOwn = (id: string) => known.includes(id) && users.filter((each) => each.ids.includes(id)).length === 1;
    const rules = findFatal(lacks ?? []);
    return rules.length > 0 && (ids.some(isOwn) || /sentinel/i.test(name)) ? { at, user: name, rules } : [];
  });
}

const nameRule = (rule: string): string =>
  rule === helloRule ? `the channel ${rule.slice(1)}` : commandName(rule.slice(1));

/** A refused SUBSCRIBE hides whether its channel would be refused, too. */
const completeRules = (rules: readonly string[]): readonly string[] =>
  rules.includes('+subscribe') ? [...rules, helloRule] : rules;

function isUnchecked(at: EndpointView): boolean {
  const users = at.get('acl')?.sentinelUsers ?? [];
  return users.length === 0 || users.some(({ lacks }) => lacks === null);
}

export default defineCause({
  code: 'sentinel/rights-missing',
  scope: 'target',
  title: "The Sentinels' user lacks a right that a failover needs",
  meaning:
    'The group looks healthy until the primary dies. Then the servers refuse what the Sentinels send, and no replica ' +
    'becomes the primary, or the other servers never follow it.',
  detection:
    "`CLIENT LIST` shows the user of the Sentinels' connections on each server. `ACL DRYRUN` says that this user may " +
    'not run SLAVEOF, EXEC, CONFIG REWRITE, CLIENT KILL, PING or INFO, or subscribe to `__sentinel__:hello`. This ' +
    'needs Redis 7.0 or newer, and a user with `+client|list +acl|dryrun`.',
  advice: 'Give the user these rights on every server of the group, and save them.',
  source: 'Measured with Redis 7.0.15: each right was taken away, and the primary was killed',
  explains: ['sentinel/no-replica-to-promote'],
  detect: (target) => {
    const servers = byLastingNames(target).filter(
      (at, index, all) => !isSentinel(at) && all.findIndex((other) => isSameServer(at, other)) === index,
    );
    const byUser = Map.groupBy(servers.flatMap(findGaps), ({ user }) => user);
    if (byUser.size === 0) {
      const unchecked = watchersOf(target).length > 0 ? servers.filter(isUsable).filter(isUnchecked) : [];
      return (
        unchecked.length > 0 && {
          undecided: `whether the Sentinels' user may fail over on ${listed(unchecked.map(({ subject }) => subject))}`,
          needs: 'Redis 7.0 or newer, and a user with +client|list +acl|dryrun',
        }
      );
    }
    return [...byUser].map(([user, gaps]) => {
      const names = [...new Set(gaps.flatMap(({ rules }) => rules))].map(nameRule);
      const subjects = gaps.map(({ at }) => at.subject);
      return {
        which: user,
        summary:
          `The Sentinels can't finish a failover: their user ${user} may not use ${listed(names)} on ` +
          `${listed(subjects)}.`,
        why: `the Sentinels' user ${user} lacks rights`,
        evidence: cite('acl', ...gaps.map(({ at }) => at)),
        concerns: subjects,
        remedies: fix(
          `Give the user ${user} these rights`,
          gaps.map(({ at, rules }) => changeUser(at, user, completeRules(rules))),
        ),
      };
    });
  },
});
