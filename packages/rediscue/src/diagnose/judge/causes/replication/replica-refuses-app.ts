import { seenUser, userOf } from '../auth/acl-rules.ts';
import { defineCause, type EndpointView, refusedLogins } from '../define.ts';
import { type Action, addPassword, administer, changeUser, fix } from '../fixes/index.ts';
import { isFlaggedDown, isUsable, roleOf, standsAt, watchersOf } from '../live/index.ts';

/** Who would make this server the primary. Null: it is no replica, or is set never to be promoted. */
function findPromoter(at: EndpointView): 'group' | 'person' | null {
  const { target } = at;
  if ((roleOf(at) ?? 'replica') !== 'replica' || at.info('slave_priority') === '0') return null;
  const node = target.endpoints.flatMap((each) => each.value('cluster')?.nodes ?? []).find((one) => standsAt(at, one));
  if (node) return node.role === 'replica' && !node.flags.includes('nofailover') ? 'group' : null;
  const watched = watchersOf(target)
    .flatMap(({ primary }) => primary.replicaList)
    .find((one) => standsAt(at, one));
  if (watched) return watched.priority > 0 && !isFlaggedDown(watched) ? 'group' : null;
  return at.get('learned')?.as === 'replica' ? 'person' : null;
}

type Refusal = 'no-user' | 'user-off' | 'password' | 'user-or-password' | 'needs-password';

function findRefusal(at: EndpointView): Refusal | null {
  const [outcome, isDefault] = [at.get('auth')?.outcome, userOf(at) === 'default'];
  if (outcome === 'missing') return 'needs-password';
  // Such a server has only the default user.
  if (outcome === 'server-has-none') return isDefault ? null : 'no-user';
  if (outcome !== 'rejected') return null;
  const seen = seenUser(at);
  if (seen === null) return isDefault ? 'password' : 'user-or-password';
  if (!seen.exists) return 'no-user';
  return seen.enabled ? 'password' : 'user-off';
}

const wordings: Readonly<Record<Refusal, (user: string) => string>> = {
  'no-user': (user) => `has no user ${user}`,
  'user-off': (user) => `has disabled the user ${user}`,
  password: (user) => `refuses your app's password${user === 'default' ? '' : ` for the user ${user}`}`,
  'user-or-password': (user) => `has no user ${user}, or refuses its password`,
  'needs-password': () => 'needs a password, and your app sends none',
};

/** The rules of the app's user on the primary, so that it gets no more rights than it has. Null: not all are known. */
function copyRules(primary: EndpointView): string[] | null {
  const self = primary.get('acl')?.self;
  if (self?.state !== 'ok' || /…/.test(JSON.stringify(self.value))) return null;
  const { keys, channels, commands, databases = '', selectors = [] } = self.value;
  // The facts don't have the databases of a selector.
  if (selectors.length > 0 && databases !== '') return null;
  const splitRules = (...parts: string[]) => parts.flatMap((part) => part.split(' ')).filter((rule) => rule !== '');
  return [
    ...splitRules(keys, 'resetchannels', channels, databases, commands),
    ...selectors.map((each) => `(${splitRules(each.keys, 'resetchannels', each.channels, each.commands).join(' ')})`),
  ];
}

function admitApp(at: EndpointView, primary: EndpointView, refusal: Refusal): Action {
  const user = userOf(at);
  if (refusal === 'needs-password') return fix("Give the primary and your app this replica's password, too");
  if (refusal === 'user-off')
    return fix(`If this was a mistake, enable the user ${user} there`, changeUser(at, user, ['on']));
  if (refusal === 'password')
    return fix("Let the replica accept your app's password, too. Its other passwords stay", addPassword(at, user));
  const rules = refusal === 'no-user' ? copyRules(primary) : null;
  return rules === null
    ? fix(
        `Copy the primary's rules for ${user} to the replica with ACL SETUSER, and save them. This lists them`,
        administer(primary, 'ACL', 'LIST'),
      )
    : fix(
        `Create the user ${user} there, with your app's password and the rights that it has on the primary`,
        addPassword(at, user, 'on', ...rules),
      );
}

export default defineCause({
  code: 'replication/replica-refuses-app',
  title: "A replica refuses your app's credentials",
  meaning:
    "Replicas copy keys, but no users or passwords. Your app works now, and can't log in once this replica is the " +
    'primary.',
  detection:
    "The primary accepts the app's credentials, and one of its replicas doesn't. It is an error if Sentinels or the " +
    'cluster would promote that replica, and a warning if only a person would.',
  advice: 'Give every server of the group the same users and passwords, and save them.',
  source: 'Measured with Redis 7.0.15',
  needs: ['auth'],
  explains: refusedLogins,
  detect: (at) => {
    const { target } = at;
    const refusal = at.isEntry || target.declared?.readOnly ? null : findRefusal(at);
    const promoter = refusal && findPromoter(at);
    if (!refusal || !promoter) return null;
    const announcer = target.endpoint(at.get('learned')?.by ?? '');
    // A user who may run neither ROLE nor INFO still learns from a Sentinel which server is the primary.
    const isPrimary = (each: EndpointView) => (roleOf(each) ?? each.get('learned')?.as) === 'primary';
    const primary = [announcer ?? [], target.endpoints].flat().find((each) => isUsable(each) && isPrimary(each));
    if (primary === undefined) return null;
    return {
      which: userOf(at),
      summary:
        `The replica ${at.subject} ${wordings[refusal](userOf(at))}. ` +
        "After a failover to it, your app can't log in.",
      severity: promoter === 'group' ? 'error' : 'warning',
      isUrgent: true,
      evidence: ['auth', 'learned', { probe: 'auth', subject: primary.subject }],
      remedies: admitApp(at, primary, refusal),
    };
  },
});
