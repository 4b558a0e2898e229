import { seenUser } from '../auth/acl-rules.ts';
import { placeText, sourceText } from '../declared/places.ts';
import {
  type CauseFinding,
  deadEnds,
  defineCause,
  type EndpointView,
  type FilePlace,
  refusedLogins,
  type Verdict,
  wrongTls,
} from '../define.ts';
import {
  type Action,
  addPassword,
  administer,
  changeUser,
  edit,
  evicting,
  fix,
  keepingData,
  type Step,
  setPassword,
} from '../fixes/index.ts';
import { hurt } from '../live/index.ts';
import { cacheNotRenewed } from './cached-settings.ts';
import { changedConfigMap } from './changed-config-map.ts';
import { mountedInVain } from './mounted-file.ts';
import { containerNotRenewed } from './not-renewed.ts';
import { podsNotRestarted } from './older-pods.ts';
import { overriddenLine } from './overridden-line.ts';
import { bytesIn, type Difference, differences, differencesText, editedAfterStart, ownFile } from './own-file.ts';
import { tooLittleMemoryText, withTooLittleMemory } from './too-little-memory.ts';

/** Two equal passwords are proof enough, so this only allows for clocks that differ a little. */
const passwordMarginMs = 200;

/** Sets the new password without a restart. A `user` line in redis.conf is read only at the start. */
function takeNewPassword(at: EndpointView, { file, line }: FilePlace, isOpen: boolean): Action[] {
  const directive = at.get('configFile')?.directives.find(({ place }) => place.file === file && place.line === line);
  const user = at.target.declared?.username ?? 'default';
  // The file has the password already, so nothing is saved.
  const [step] = directive?.name === 'requirepass' ? setPassword(at) : changeUser(at, user, ['on'], true);
  // The runbook logs in as the application, whose password only an open server accepts. And it creates no user.
  const more = isOpen && user === 'default' ? { runbook: 'set-app-password' } : {};
  const replace =
    directive === undefined
      ? fix('Reload the ACL file on the running server', administer(at, 'ACL', 'LOAD'))
      : fix(`Set the new password from ${file} on the running server`, step && step, more);
  if (isOpen || seenUser(at)?.exists === false) return [replace];
  const later = directive === undefined ? 'ACL LOAD' : 'a restart';
  const title = `Accept the new password from ${file}, too. When all clients have it, ${later} removes the old one`;
  return [fix(title, addPassword(at, user).slice(0, 1)), replace];
}

const restart = (at: EndpointView): Action =>
  keepingData(
    at,
    'restart',
    fix('Restart the server at a quiet time, so that it reads the file', [], { runbook: 'restart-redis' }),
  );

/** The fix says so if the memory settings of the file delete keys. */
function withEviction(at: EndpointView, different: readonly Difference[], action: Action): Action {
  const [limit, policy] = ['maxmemory', 'maxmemory-policy'].map(
    (name) => different.find((each) => each.name === name)?.file,
  );
  if (limit === undefined && policy === undefined) return action;
  const limitBytes =
    (limit === undefined ? at.infoNumber('maxmemory') : bytesIn(limit)) ?? at.configNumber('maxmemory');
  return limitBytes === undefined ? action : evicting(at, action, limitBytes, policy);
}

/** Settings that take effect only at a start. */
const isFixed = ({ name }: Difference): boolean => name === 'databases';

/** Applies the settings from the file to the running server. */
const takeSettings = (at: EndpointView, different: readonly Difference[]): Step[] =>
  different
    .filter((each) => !isFixed(each))
    .map(({ name, file }): Step => {
      if (name !== 'requirepass') return administer(at, 'CONFIG', 'SET', name, file === '""' ? '' : file);
      return file === 'none'
        ? administer(at, 'CONFIG', 'SET', name, '')
        : { ...administer(at, 'CONFIG', 'SET', name), secret: { name: 'NEW_PASSWORD' } };
    });

/**
 * The server refuses a password that its own, later changed file contains. However the file was found, the equal
 * passwords prove that it belongs to this server.
 */
function passwordNotApplied(at: EndpointView): CauseFinding | null {
  const file = at.get('configFile');
  const auth = at.get('auth');
  const declared = file?.declaredPassword;
  const user = at.target.declared?.username ?? 'default';
  const isOpen =
    auth?.outcome === 'server-has-none' || (auth?.outcome === 'accepted' && auth.acceptsAnything && user === 'default');
  if (declared?.is !== 'same' || !(isOpen || auth?.outcome === 'rejected')) return null;
  const margin = at.get('process')?.startedAt ? passwordMarginMs : undefined;
  if (editedAfterStart(at, declared.changedAt, margin) !== true) return null;
  const { place } = declared;
  return {
    ...hurt(at, 'error'),
    which: at.target.name,
    summary:
      `${at.subject} still has ${isOpen ? 'no password' : 'the old password'} for ` +
      `${user === 'default' ? 'the default user' : `user ${user}`}. The password in ${sourceText(at.target)} ` +
      `matches ${placeText(place)}, but that file was changed after the server started.`,
    why:
      `${place.file} was changed after the server started, which still has ` +
      `${isOpen ? 'no password' : 'the old password'}`,
    evidence: ['configFile', 'auth', 'process', 'target'],
    where: place,
    remedies: [...takeNewPassword(at, place, isOpen), restart(at)],
  };
}

/** A container, a pod or the server still has the settings of its start. */
function notRestarted(at: EndpointView): Verdict {
  const container = containerNotRenewed(at);
  if (container) return container;
  const pods = podsNotRestarted(at);
  if (pods.length > 0) return pods;
  const password = passwordNotApplied(at);
  if (password) return password;
  const file = ownFile(at);
  if (!file || editedAfterStart(at, file.modifiedAt) !== true) return null;
  // A password without a line in the file may come from hidden arguments or CONFIG SET, and must not be removed.
  const all = differences(at, file).filter(({ place }) => place !== null);
  const harmful = withTooLittleMemory(at, all);
  const different = all.filter((each) => !harmful.includes(each));
  if (different.length > 0)
    return {
      summary:
        `${at.subject} still uses old settings, because ${file.file} was changed after it started: ` +
        `${differencesText(different)}.${tooLittleMemoryText(at, harmful)}`,
      why: `${file.file} was changed after the server started`,
      evidence: ['config', 'configFile', 'process', 'info'],
      where: different.flatMap(({ place }) => (place ? [place] : [])).slice(0, 4),
      remedies: [
        !different.every(isFixed) &&
          withEviction(
            at,
            different,
            fix(
              `Apply the ${harmful.length === 0 ? '' : 'other '}settings from the file to the running server`,
              takeSettings(at, different),
            ),
          ),
        harmful.length === 0
          ? withEviction(at, different, restart(at))
          : fix(
              'Before Redis restarts, ' +
                `write ${harmful.map(({ name, live }) => `\`${name} ${live}\``).join(' and ')} to ${file.file}`,
              edit(harmful[0]?.place ?? { file: file.file }),
            ),
      ],
    };
  const outcome = at.get('auth')?.outcome;
  if (
    outcome === 'rejected' &&
    file.declaredPassword === null &&
    file.directives.some(({ name }) => name === 'requirepass')
  )
    return {
      undecided: `${file.file} was changed after ${at.subject} started, and may contain a new password`,
      needs: 'credentials that the running server accepts',
    };
  return null;
}

export default defineCause({
  code: 'config/change-not-applied',
  title: 'The file was changed, but the old values are still in use',
  meaning:
    'Redis reads its configuration file only when it starts. Somebody changed the file, but the new values take ' +
    'effect only after a restart.',
  detection:
    "The server's configuration file is newer than its start, and CONFIG GET shows other values than the file. " +
    "A file that the server's log shows it has rewritten itself doesn't count. " +
    "For a password: the server refuses the application's password, but the newer file contains exactly this " +
    'one. Rediscue compares them in memory, as text or SHA-256, for `requirepass`, `user` lines and ACL files. ' +
    'For containers and pods: the application runs with other variables than its compose file or manifest now ' +
    'sets, and the old ones fail while the new ones work. If both work in a cluster, it is a warning. ' +
    "For a mounted redis.conf: the service's command doesn't name it, or overrides the limit of a full server. " +
    'For a full server: a later line, or an option of its unit, overrides a higher `maxmemory`. ' +
    "For a server in a pod: its ConfigMap was written after its start. That's a warning unless writes fail. " +
    'For Laravel: `bootstrap/cache/config.php` has another address or password than `.env`.',
  advice:
    'Set the values on the running server too (CONFIG SET), or restart it at a quiet time. Never apply a memory ' +
    'limit that leaves no room for the data.',
  needs: ['config'],
  explains: [
    ...deadEnds,
    ...wrongTls,
    ...refusedLogins,
    'config/localhost-in-container',
    'config/wrong-port',
    'config/drift',
    'security/open-to-the-world',
  ],
  detect: (at) => [
    cacheNotRenewed(at),
    notRestarted(at) ?? mountedInVain(at) ?? overriddenLine(at) ?? changedConfigMap(at),
  ],
});
