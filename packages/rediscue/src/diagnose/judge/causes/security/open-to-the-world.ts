import { isOwnMachine } from '../../../../common/network/own-machine.ts';
import { runsScript, serverImages } from '../../../../common/redis/server-images.ts';
import { inServers } from '../declared/faults.ts';
import { editDeclared, sourceText } from '../declared/places.ts';
import { earnestly, earnestServers, isForTrial, isOwn } from '../declared/purpose.ts';
import { imageFamily, isWhole } from '../declared/server.ts';
import { defineCause, type EndpointView, type ProgramView } from '../define.ts';
import { type Action, change, changeSettings, declaredStart, fix, newPassword, setPassword } from '../fixes/index.ts';
import { isSentinel } from '../live/index.ts';
import { declaredExposure } from './declared-exposure.ts';
import { exposure, ignoresProtectedMode, isolatedContainer, usedAddress } from './exposure.ts';
import { publishOnLoopback } from './loopback-port.ts';
import { madeReplica } from './made-replica.ts';
import { pastBreakIn } from './past-break-in.ts';

export default defineCause({
  code: 'security/open-to-the-world',
  title: 'Other machines can use the server without a password',
  meaning:
    'Anybody who can reach the port can read, change and delete everything, and often take over the whole ' +
    'machine. Scanners find open servers within hours.',
  detection:
    'PING works without a login, and other machines can reach the server: it answers on a network address, ' +
    '`bind` and a disabled protected mode allow it, or its container publishes the port. A server on ' +
    'loopback, in protected mode (before Redis 7: and without `bind`), or only for clients with a certificate is ' +
    'not open.',
  advice:
    'Set a password on the server and in the application. Until then, turn on protected mode: it allows ' +
    'connections over loopback only.',
  source: 'redis.io, "Redis security", protected mode',
  needs: ['auth'],
  explains: ['security/published-on-all-interfaces', 'security/default-user-all-powerful'],
  detect: (at) => {
    if (!at.get('auth')?.openWithoutLogin || isSentinel(at) || needsCertificate((name) => at.config(name))) return null;
    // A replica or node that another server announced is reported with its own target, and a Sentinel group once.
    if (!at.isEntry && at.get('learned')?.as !== 'primary') return null;
    const exposed = exposure(at);
    if (exposed === null) return null;
    if (exposed.unknown !== undefined)
      return {
        undecided: `whether other machines can reach ${at.subject}, which needs no password`,
        needs: exposed.unknown,
      };
    return {
      summary: `${at.subject} needs no password, and other machines can reach it: ${exposed.how}.`,
      evidence: ['auth', 'connect', 'config', 'containers'],
      // The fix for that closes the server, too.
      ...((madeReplica(at) ?? pastBreakIn(at)) && { causedBy: ['security/compromise-signs'] }),
      remedies: [
        closed(at),
        fix(`Set ${newPassword}, here and in ${sourceText(at.target)}`, [setPassword(at), editDeclared(at.target)], {
          runbook: 'set-app-password',
        }),
      ],
    };
  },
  inFiles: inServers((server, project) => {
    if (isForTrial(server) || !isOwn(project, server) || !isOpenInFiles(server)) return null;
    const exposed = declaredExposure(project, server);
    if (exposed === null) return null;
    return {
      ...earnestly(project, server),
      summary: `${server.name} needs no password, and other machines can reach it: ${exposed.how}.`,
      where: exposed.place,
      remedies: [
        change(exposed.remedy, exposed.place, exposed.edit),
        change(
          `Set a password on ${server.name}, and the same in its applications: \`requirepass\``,
          server.command?.place ?? server.place,
        ),
      ],
    };
  }, earnestServers),
});

/** Its only port is for TLS, and lets nobody in without a client certificate. */
const needsCertificate = (setting: (name: string) => string | undefined): boolean =>
  setting('port') === '0' && Number(setting('tls-port')) > 0 && (setting('tls-auth-clients') ?? 'yes') === 'yes';

/** Shuts other machines out, where the application does not come from one. */
function closed(at: EndpointView): Action[] {
  // To a container even its own host is another machine.
  const container = isolatedContainer(at);
  if (container) return [publishOnLoopback(at, container)];
  if (!isOwnMachine(usedAddress(at) ?? '') || ignoresProtectedMode(at)) return [];
  // The same goes for a container that can't be seen from here: protected mode would lock the app out.
  if (!at.get('process') && (at.get('listeners') || declaredStart(at)?.runs === 'container')) return [];
  const title = 'Allow connections from this machine only';
  return changeSettings(at, { 'protected-mode': 'yes' }, { title }).map((each) => ({ ...each, closesNetwork: true }));
}

/**
 * It certainly has no password: an empty one may be a variable that is set where it runs. Bitnami's image doesn't start
 * without a password unless that is allowed explicitly, or a command replaces its script.
 */
function isOpenInFiles(server: ProgramView): boolean {
  if (
    !isWhole(server) ||
    needsCertificate((name) => server.setting(name)) ||
    server.server?.settings.some(({ name }) => name === 'aclfile' || name === 'user' || name === 'requirepass')
  )
    return false;
  return (
    imageFamily(server) !== 'bitnami' ||
    !runsScript(serverImages.bitnamiRedis, server.command?.value ?? []) ||
    server.variables.some(({ name, value }) => name === 'ALLOW_EMPTY_PASSWORD' && /^(yes|true|1)$/i.test(value ?? ''))
  );
}
