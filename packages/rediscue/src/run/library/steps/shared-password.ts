import { runsOnce } from '../../../common/one-off.ts';
import { declaredConnections } from '../../../diagnose/causes/declared/connections.ts';
import { listed } from '../../../diagnose/causes/declared/server.ts';
import { composeUp } from '../../../diagnose/causes/fixes/steps.ts';
import { runningContainer } from '../../../diagnose/causes/live/containers.ts';
import type { EndpointView } from '../../../diagnose/causes/view.ts';
import { shellLines } from '../../../diagnose/fixes/shell.ts';
import { runErrors } from '../../errors.ts';
import { writePasswords } from '../../operations/write-passwords.ts';
import type { SharedServer } from '../../password-clients.ts';
import { filesWith, othersText } from '../../password-in-files.ts';
import type { PasswordSource } from '../../passwords.ts';
import type { Situation } from '../../runbook.ts';
import { lastingOf, startOf } from '../../settings/lasting.ts';
import { refuseCachedSettings, renewsCache } from './cached-settings.ts';
import { addressesOf, restartCommand, type Written } from './passwords.ts';

/** The compose service that answers here; null for any other server. */
export function sharedServer(at: EndpointView, project: string): SharedServer | null {
  const start = startOf(at);
  if (start?.format !== 'compose' || runningContainer(at)?.service !== start.name) return null;
  if (!at.target.consumers.some(({ server }) => server?.program === start.subject)) return null;
  const lasting = lastingOf(at, 'requirepass', project);
  const needsOption = at.get('auth')?.openWithoutLogin === true && lasting.by === 'command';
  return {
    subject: start.subject,
    command: needsOption ? { file: lasting.file, service: lasting.service, program: lasting.program } : null,
  };
}

/**
 * Writes the default user's password for a compose service and all its clients, and creates their containers again.
 * `next` is that password, or one like it. Throws `run/not-possible` if a client would be locked out.
 */
export async function writtenForAll(
  situation: Situation,
  shared: SharedServer,
  source: PasswordSource,
  next: string,
): Promise<Written> {
  const { project, target, all, view } = situation;
  const servers = addressesOf(situation);
  const old = target.credentials.password;
  const { files, others, lacking } = await filesWith(
    [{ user: 'default', old, next }],
    project,
    { target, servers },
    shared,
  );
  if (lacking.length > 0)
    throw runErrors.notPossible({
      why: `Rediscue finds no line where it can give ${listed(lacking)} the password`,
      instead: 'Set the password there by hand. Then check again: rediscue diagnose',
    });
  if (files.length === 0) return { operations: [], notes: [], savedInProject: [] };
  const clients = declaredConnections(all).filter(({ server }) => server?.subject === shared.subject);
  const services = [...new Set(clients.flatMap(({ program }) => program ?? []))].filter(
    (each) => each.createdIn !== undefined && !runsOnce(each, all.programs),
  );
  const recreate = shellLines(services.map((each) => composeUp(each, each.createdIn, '--no-deps'))).join(' && ');
  const configured = await restartCommand(project);
  if (source !== 'own') refuseCachedSettings(situation, renewsCache(configured));
  const restart = [configured, recreate].filter(Boolean).join(' && ') || null;
  const places = files.map(({ file, lines }) => ({ file, lines }));
  const isOnHost = configured === null && clients.some(({ consumer }) => consumer.runs === 'host');
  return {
    operations: [
      writePasswords({
        places,
        isFirst: !old || source === 'own',
        source,
        restart,
        users: ['default'],
        servers,
        others,
        shared,
      }),
    ],
    notes: [
      `The password is for ${listed([...new Set(clients.map(({ consumer }) => consumer.name))])}.`,
      ...(others.length === 0 ? [] : [`${othersText(others)}.`]),
      ...(isOnHost && source !== 'own'
        ? ['Restart your application afterwards, so that it reads the new password.']
        : []),
    ],
    savedInProject: shared.command === null ? [] : view.entries.map(({ subject }) => subject),
  };
}
