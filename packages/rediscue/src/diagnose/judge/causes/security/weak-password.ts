import { declaredConnections } from '../declared/connections.ts';
import { inServers } from '../declared/faults.ts';
import { editDeclared, placeOf, sourceText } from '../declared/places.ts';
import { earnestServers, isEarnest, isForTrial, isOwn } from '../declared/purpose.ts';
import { passwordOf } from '../declared/server.ts';
import { cite, defineCause, type FilePlace, type ProgramView, type ProjectView } from '../define.ts';
import { addPassword, changeUser, fix, newPassword } from '../fixes/index.ts';
import { listensOnLoopbackOnly } from './exposure.ts';

const reasons = {
  short: 'it is short',
  common: 'it is one of the most common ones',
  default: 'it is a default from a manual',
  'same-as-user': "it is the user's name",
} as const;

export default defineCause({
  code: 'security/weak-password',
  scope: 'target',
  title: 'The password is easily guessed',
  meaning:
    'Redis answers hundreds of thousands of guesses a second, so a short or common password does not protect it.',
  detection:
    "The declared password is short, common, a known default, a placeholder from a template, or the user's " +
    'name; and the server accepts it but refuses others. Rediscue keeps only this result, never the password. ' +
    'If the server only listens on loopback, this is a warning.',
  advice:
    'Use at least 32 random characters that need no escaping in a URL. With ACL, a second password can be ' +
    'valid beside the old one while clients change over.',
  source: 'redis.io, "Redis security", authentication',
  needs: ['auth'],
  detect: (target) => {
    const password = target.declared?.password;
    if (!password?.set || (password.weak === null && password.placeholder === null)) return null;
    const at = target.endpoints.find((each) => {
      const auth = each.get('auth');
      return auth?.outcome === 'accepted' && !auth.openWithoutLogin && !auth.acceptsAnything;
    });
    if (!at) return null;
    const user = target.declared?.username ?? 'default';
    return {
      severity: target.endpoints.every(listensOnLoopbackOnly) && 'warning',
      summary:
        `${user === 'default' ? 'The default user' : `The user "${user}"`} of ${at.subject} has a weak password: ` +
        `${password.weak ? reasons[password.weak] : 'it is a placeholder from a template'}.`,
      evidence: [cite('auth', at), cite('target', at)],
      concerns: [at.subject],
      where: placeOf(target, 'password'),
      remedies: [
        fix(
          `Give the user ${newPassword}, and write it in ${sourceText(target, 'password')}. The old one stays valid`,
          [addPassword(at, user), editDeclared(target, 'password')],
          { runbook: 'rotate-passwords' },
        ),
        fix(
          'When every client uses the new password, enter it again to remove the old one',
          changeUser(at, user, [], true),
          { runbook: 'remove-old-passwords' },
        ),
      ],
    };
  },
  inFiles: inServers((server, project) => {
    const given = passwordOf(server);
    if (!given?.secret || given.secret.variable !== null || isForTrial(server) || !isOwn(project, server)) return null;
    const { weak, placeholder } = given.secret;
    // A placeholder that no client sends may still belong to a template.
    const isSent = declaredConnections(project).some(
      ({ server: other, link }) => other?.subject === server.subject && link?.password === 'same',
    );
    if (weak === null && (placeholder === null || !isSent)) return null;
    return {
      severity: !(isEarnest(project, server) && isFixed(project, server, given.place)) && 'warning',
      summary:
        `The password of ${server.name} is weak: ` +
        `${weak ? reasons[weak] : 'it is a placeholder from a template, and its applications use the same'}.`,
      where: given.place,
      fix:
        `Give ${server.name} and its applications a random password of at least 32 characters, from a ` +
        'secret: `head -c 32 /dev/urandom | base64 | tr -d "+/="`',
    };
  }, earnestServers),
});

/** It is set there in plain text. A default for a variable that isn't set can be replaced where it runs. */
function isFixed(project: ProjectView, server: ProgramView, { file, line }: FilePlace): boolean {
  if (file !== server.place.file || server.format === 'redis-conf') return true;
  return project.objects('literal-secret').some(({ place }) => place.file === file && place.line === line);
}
