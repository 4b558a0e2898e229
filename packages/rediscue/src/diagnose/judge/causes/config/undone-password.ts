import type { CauseFinding, EndpointView } from '../define.ts';
import { fix } from '../fixes/index.ts';
import { recreating } from '../fixes/new-container.ts';
import { runningContainer } from '../live/index.ts';
import { answeringService } from './next-starts.ts';
import { ownFile, wasNeverSet } from './own-file.ts';

const given = { none: 'no password', other: 'another password', 'no-user': 'no user for your app' };

/** The app logs in with a user or password that the server's container doesn't have at a restart. */
export function undonePassword(at: EndpointView): CauseFinding | null {
  const [container, auth, service] = [runningContainer(at), at.get('auth'), answeringService(at)];
  const password = container?.start?.password ?? 'same';
  if (password === 'same' || auth?.outcome !== 'accepted' || auth.openWithoutLogin || container?.pod) return null;
  // Then it has this password from its start, in a way that we don't see.
  if (wasNeverSet(at) && at.info('cmdstat_acl|setuser') === undefined) return null;
  const isSaved = at.target.consumers.some(
    ({ server }) => server?.program === service?.subject && server?.password === 'same',
  );
  if (password === 'no-user' && !isSaved) return unsavedUser(at);
  // Files that differ from the app or the server have causes of their own.
  if (service === null ? ownFile(at) !== null || container?.service : !isSaved) return null;
  const why = isSaved ? ', because its container is older than its compose file' : '';
  return {
    summary:
      `A restart gives ${at.subject} ${given[password]}${why}. ` +
      (password === 'none' ? 'Anybody can use it then, and your app gets errors.' : 'It then refuses your app.'),
    evidence: ['auth', 'containers'],
    explainsNothing: true,
    sparesApp: true,
    remedies: isSaved
      ? fix('Once all clients have the new password, replace the container. It keeps its keys', recreating(at), {
          keepsData: true,
        })
      : fix(`Put your app's password into the command or the file that starts ${container?.name}`),
  };
}

/** Only a warning: a script may create the user after each start. */
function unsavedUser(at: EndpointView): CauseFinding | null {
  if (at.target.consumers.some(({ server }) => server?.lacks)) return null;
  return {
    summary: `${at.subject} has your app's user only in memory. After a restart, it refuses your app.`,
    severity: 'warning',
    evidence: ['auth', 'containers'],
    explainsNothing: true,
    sparesApp: true,
    remedies: fix(
      `Copy the user's line from \`ACL LIST\` to ${at.config('aclfile') || 'the command or the redis.conf'} of ` +
        `${runningContainer(at)?.name}`,
    ),
  };
}
