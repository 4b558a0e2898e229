import { addressText, clientHost } from '../../../../common/network/address.ts';
import { plural } from '../../../../common/text/plural.ts';
import { wasEverRefused } from '../app/app-clients.ts';
import { endpointsOf, inServers, programs } from '../declared/faults.ts';
import { isOwn } from '../declared/purpose.ts';
import { isWhole, passwordOf, placeOfSetting } from '../declared/server.ts';
import { declaredAt, sourceOfReplica } from '../declared/topology.ts';
import {
  allOf,
  type CauseFinding,
  type Citation,
  defineCause,
  type EndpointView,
  type ProgramView,
  type ProjectView,
  staleReplicas,
} from '../define.ts';
import { type Action, administer, fix, keepSettings, losingData } from '../fixes/index.ts';
import { hostOf, lastEvent, needsPassword, quoted, sourceOf } from '../live/index.ts';
import { detachAndSave, infoOf, keysIn, whyOnlyCopy } from '../replication/only-copy.ts';

/** The primary of a replica, as the replica reports it: from ROLE, INFO, or the last line of its log that names one. */
function primaryOf(at: EndpointView): string | null {
  const source = sourceOf(at);
  if (source !== undefined) return addressText(source);
  const named = at.get('log')?.events.findLast((event) => event.kind === 'replica-connecting')?.detail;
  return named?.host && named.port ? addressText({ host: named.host, port: Number(named.port) }) : null;
}

/** The newest log line about the link is a refused login. */
function refusedLogin(at: EndpointView) {
  const last = lastEvent(
    at,
    ...([
      'replica-auth-failed',
      'replica-refused',
      'replica-synced',
      'replica-partial-sync',
      'became-primary',
    ] as const),
  );
  if (last?.kind === 'replica-auth-failed') return last;
  return last?.kind === 'replica-refused' && /NOAUTH|WRONGPASS|NOPERM/.test(`${last.detail.reason ?? ''} ${last.text}`)
    ? last
    : null;
}

const recentSeconds = 30;

/** The primary's ACL LOG has refused logins from the replica's address: its own log may be out of reach. */
function isRefusedBy(primary: EndpointView | undefined, replica: EndpointView): boolean {
  const log = primary?.get('acl')?.log;
  return (
    log?.state === 'ok' &&
    log.value.some(
      ({ reason, ageSeconds, count, client }) =>
        reason === 'auth' && ageSeconds < recentSeconds && count > 1 && isAt(replica, clientHost(client)),
    )
  );
}

const isAt = (at: EndpointView, host: string): boolean =>
  host !== '' && (hostOf(at) === host || at.get('connect')?.used === host);

/** Without `masteruser`, a replica logs in as `default`: no password helps if that user is off. */
function lacksUser(at: EndpointView, primary: EndpointView | undefined): boolean {
  const users = primary?.get('acl')?.users;
  const isOff = users?.state === 'ok' && users.value.some(({ name, enabled }) => name === 'default' && !enabled);
  return isOff && at.config('masteruser') === '';
}

/** A replica that logs in gives up its own data. */
function setPassword(at: EndpointView, primary: EndpointView | undefined): Action {
  const needsUser = lacksUser(at, primary);
  const title = needsUser
    ? "The primary's default user is off. Set its replication user and that user's password on the replica"
    : "Set the primary's password on the replica";
  const ask = (setting: string, name: string) => ({ ...administer(at, 'CONFIG', 'SET', setting), secret: { name } });
  const set = [needsUser && ask('masteruser', 'REPLICATION_USER'), ask('masterauth', 'PRIMARY_PASSWORD')];
  const plain = fix(title, [set, keepSettings(at)], { runbook: needsUser ? null : 'set-replica-password' });
  const keys = keysIn(infoOf(at));
  if (keys === 0) return plain;
  const replaced = `That replaces the replica's ${plural(keys, 'key')}`;
  const unsure = { ...plain, title: `${title}. ${replaced}, so check first that the primary has its data` };
  if (primary?.value('info') === undefined) return unsure;
  const why = whyOnlyCopy(infoOf(at), infoOf(primary));
  // Only the runbook can see whether a flush came before or after the link broke.
  if (why === null) return primary.info('cmdstat_flushall') || primary.info('cmdstat_flushdb') ? unsure : plain;
  const warning = `${replaced}, which may be the only copy: the primary ${why}`;
  const source = sourceOf(at);
  // A cluster node can't leave its primary.
  if (source === undefined || at.info('cluster_enabled') === '1') return losingData(plain, warning);
  const follow = administer(at, 'REPLICAOF', source.host, String(source.port));
  return losingData(
    fix(title, [set, follow, keepSettings(at)], { save: detachAndSave(at) }),
    `${warning}. Its data is saved to a file first`,
  );
}

function withoutLogin(replica: ProgramView, project: ProjectView) {
  const source = sourceOfReplica(replica);
  if (!source || !isWhole(replica) || !isOwn(project, replica)) return null;
  const primary = declaredAt(project, replica, source.host, Number(source.port));
  const isGiven = ['masterauth', 'primaryauth'].some((name) => replica.setting(name) !== undefined);
  if (!primary || primary === replica || passwordOf(primary) === null || isGiven) return null;
  return {
    summary:
      `\`${replica.name}\` cannot log in to its primary \`${primary.name}\`, which needs a password: ` +
      'masterauth is not set.',
    why: `\`${replica.name}\` has no credentials for \`${primary.name}\``,
    evidence: programs(replica, primary),
    where: placeOfSetting(replica, 'replicaof', 'slaveof'),
    concerns: [...endpointsOf(project, replica), ...endpointsOf(project, primary)],
    fix:
      `Set \`masterauth\` on \`${replica.name}\` to the password of \`${primary.name}\`. Set it on ` +
      `\`${primary.name}\` too, because it becomes a replica after a failover`,
  };
}

/** A replica without a link can't be found through its primary. But the primary counts what it refuses. */
function refusedByPrimary(at: EndpointView): CauseFinding[] {
  const isRefusing = ['sync', 'psync'].some((command) => wasEverRefused(command, at));
  if (!isRefusing || at.info('errorstat_NOAUTH') === undefined || at.info('connected_slaves') !== '0') return [];
  // One that was checked has a finding of its own.
  const unchecked = inServers(
    (replica, project) => endpointsOf(project, replica).length === 0 && withoutLogin(replica, project),
  );
  return unchecked(at.target.project)
    .filter(({ concerns }) => allOf(concerns).includes(at.subject))
    .map((found) => ({ ...found, evidence: ['info', found.evidence] }));
}

export default defineCause({
  code: 'auth/replica-credentials-missing',
  title: 'The replica cannot log in to its primary',
  meaning:
    'The replica copies nothing. Reads from it are old or refused, and a failover would promote a server with ' +
    'old data or none. A former primary has the same problem when it comes back.',
  detection:
    "The replica's link is down and its log shows `-NOAUTH` or `-WRONGPASS` from the primary. Or `masterauth` is " +
    'empty, but the primary needs a password. Or its file lacks `masterauth`, and the primary has refused a replica.',
  advice:
    'Set `masterauth` (and `masteruser` for an ACL user) on every node. Set them on the primary too, because it ' +
    'becomes a replica after a failover.',
  source: 'redis.conf: masterauth, masteruser',
  needs: ['info', 'config', 'acl'],
  explains: [...staleReplicas, 'replication/sync-in-progress', 'sentinel/no-replica-to-promote'],
  detect: (at) => {
    const role = at.value('role');
    const isReplica = role?.role === 'replica' || at.info('role') === 'slave';
    const refused = refusedLogin(at);
    if (!isReplica && !refused) return refusedByPrimary(at);
    if (
      role?.role === 'primary' ||
      at.info('master_link_status') === 'up' ||
      (role?.role === 'replica' && role.link === 'connected' && at.info('master_link_status') !== 'down')
    )
      return null;
    const subject = primaryOf(at);
    const primary =
      subject === null
        ? undefined
        : at.target.project.targets.map((target) => target.endpoint(subject)).find((each) => each !== undefined);
    const secret = at.value('config')?.secrets.masterauth;
    const unset = secret !== undefined && !secret.set;
    const isRefused = refused !== null || isRefusedBy(primary, at);
    if (!isRefused && !(unset && needsPassword(primary))) {
      if (secret?.set && needsPassword(primary) && isReplica)
        return {
          undecided: `whether the masterauth of ${at.subject} is the password of its primary ${subject}`,
          needs: "the replica's log",
        };
      return null;
    }
    const where = subject ?? 'its primary';
    const reason = refused ? quoted(refused.detail.reason ?? refused.text.slice(0, 120)) : null;
    const evidence: [Citation, ...Citation[]] = ['role', 'info', 'config'];
    if (refused) evidence.push('log');
    if (primary) evidence.push({ probe: refused ? 'speak' : 'acl', subject: primary.subject });
    return {
      summary:
        `The replica ${at.subject} cannot log in to ${where}: ` +
        (unset
          ? 'the primary needs a password, but masterauth is empty.'
          : `the primary refuses its credentials${reason ? ` (${reason})` : ''}.`),
      why: `${at.subject} has no valid credentials for ${where}`,
      evidence,
      concerns: primary && [primary.subject],
      remedies: setPassword(at, primary),
    };
  },
  inFiles: inServers(withoutLogin),
});
