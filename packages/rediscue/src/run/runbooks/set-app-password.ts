import { isRediscueError } from '../../common/errors/errors.ts';
import { runningContainer } from '../../diagnose/judge/causes/live/containers.ts';
import type { EndpointView } from '../../diagnose/judge/causes/view.ts';
import { endpointsOf, openServer } from '../../diagnose/sources/probes/open-server.ts';
import { runErrors } from '../contract/errors.ts';
import { containersOf } from '../guard/logins/containers.ts';
import { refuseFirstPassword } from '../harms/locked-out.ts';
import { setPasswords } from '../operations/set-passwords.ts';
import { serverPassword } from '../passwords/files/clients.ts';
import { dataServers, refuseOwnStack } from '../plan/data-servers.ts';
import { defineRunbook, type LoginApp, type Situation } from '../plan/runbook.ts';
import type { PasswordSource } from '../servers/credentials.ts';
import { refuseLockedOutCopies } from './set-replica-password.ts';
import { refuseCachedSettings } from './steps/cached-settings.ts';
import { newContainer, renewedForAll, stepsLeft, withOldPassword } from './steps/password-at-start.ts';
import { previewOf, secretIn, type Written, writtenToFiles } from './steps/passwords.ts';
import { leftOutReplicas } from './steps/rotation.ts';
import { sentinelSteps } from './steps/sentinels.ts';
import { sharedServer, writtenForAll } from './steps/shared-password.ts';

export const setAppPassword = defineRunbook({
  name: 'set-app-password',
  what: 'Give Redis and your app the same password',
  fits: [
    'auth/server-has-no-password',
    'auth/password-missing',
    'auth/password-wrong',
    'network/protected-mode',
    'security/open-to-the-world',
  ],
  isForEveryNode: true,
  isForAllDatabases: true,
  minutes: 5,
  owner: 'the maintainers of Rediscue',
  reviewed: '2026-12-21',
  parameters: {
    file: {
      what: 'A file with the password. Default: Rediscue makes one.',
      example: 'redis-password.txt',
    },
    'break-clients': { what: "yes: also if other apps don't get the password.", example: 'yes' },
  },
  plan: async (situation, { file, 'break-clients': breaks }) => {
    const { target, project } = situation;
    const servers = dataServers(situation);
    refuseOwnStack(servers);
    await refuseLockedOutCopies(situation);
    const user = target.credentials.username ?? 'default';
    const [first] = servers as [EndpointView];
    if (first.get('speak')?.error === 'DENIED')
      throw runErrors.notPossible({
        why: `${first.subject} answers only its own machine until it has a password`,
        instead: 'See the commands to run on that machine: rediscue diagnose',
      });
    const isOpen = first.get('auth')?.openWithoutLogin === true;
    // The server lacks the password that the application has: a good one can stay.
    const { set, weak, placeholder, variable } = target.fact.password;
    const isGood = set && weak === null && placeholder === null && variable === null;
    refuseCachedSettings(situation, true);
    const shared = user === 'default' && servers.length === 1 ? await sharedServer(first, situation) : null;
    const isRefused = ['missing', 'rejected'].includes(first.get('auth')?.outcome ?? '');
    const declared = shared && isRefused ? await serverPassword(project, shared) : null;
    const known = file === undefined ? declared : secretIn(file, project);
    const isAccepted = known !== null && !isOpen && (await accepts(situation, known));
    const best = isOpen && isGood ? 'own' : 'made';
    const source: PasswordSource = (file !== undefined && { file }) || (isAccepted ? 'server' : best);
    if (!isAccepted) await refuseWithoutRights(first, situation, file);
    const next = (source === 'own' ? target.credentials.password : known) ?? previewOf(source, project);
    const inFiles = async (): Promise<Written> => {
      if (shared && (isOpen || isAccepted)) return writtenForAll(situation, shared, source, next);
      return source === 'own'
        ? { operations: [], notes: [], savedInProject: [] }
        : writtenToFiles(situation, source, [user]);
    };
    // A password that the server accepts is that of its start, unless its start is known to have the app's.
    const startsWithIt = (at: EndpointView) => isAccepted && runningContainer(at)?.start?.password !== 'same';
    const mayBeOld = isOpen || next === target.credentials.password ? [] : servers.filter((at) => !startsWithIt(at));
    const canRenew = shared !== null && !isRefused && withOldPassword(mayBeOld, user).length > 0;
    const renewed = canRenew ? await renewedForAll(situation, shared, source, next) : null;
    const written = renewed ?? (await inFiles());
    const { operations, notes, savedInProject, unsaved = [], apps = [] } = written;
    const left = renewed ? [] : stepsLeft(situation, written, withOldPassword(mayBeOld, user, savedInProject), servers);
    // A container keeps its command, so a restart would take the password away again.
    const hasNewCommand = shared?.command && savedInProject.length > 0;
    const renewal = hasNewCommand ? await newContainer(situation) : [];
    if (source !== 'own' && operations.length === 0)
      throw runErrors.notPossible({
        why: 'no file of this project has the address of this Redis',
        instead: isAccepted
          ? 'Redis accepts this password. Set it where your app gets its address.'
          : "Nothing was changed. Go to your app's folder, or set REDIS_URL in a .env file here. " +
            'Then run this without --target, and without that variable in your shell.',
      });
    if (isOpen && breaks !== 'yes') {
      const hosts = await hostsOfApps(first, apps, situation);
      for (const at of servers) await refuseFirstPassword(at, user, hosts, situation);
    }
    const setting = target.fact.sources.find(({ part }) => part === 'password')?.name;
    // Only a URL shows that the client gets the password.
    const unsent = setting
      ? [`Code that doesn't send ${setting} is locked out. If your app logs NOAUTH, undo this.`]
      : [];
    const names = servers.map(({ subject }) => subject);
    const old = isOpen ? 'go' : 'stay';
    const changes = names.map((server) => setPasswords({ server, users: [user], old, source, savedInProject }));
    return {
      title: `Use one password for ${target.fact.name}`,
      operations: [
        ...(isAccepted ? [] : [...changes, ...(await sentinelSteps(names, [user], source, situation))]),
        ...operations,
        ...renewal,
      ],
      unsaved: [...unsaved, ...left, ...(isAccepted ? [] : leftOutReplicas(servers))],
      logins: { servers: names, apps, ...(setting && { variable: setting }) },
      notes: [
        ...notes,
        ...(isOpen ? ['Other applications that use this Redis need the password, too.', ...unsent] : left),
      ],
    };
  },
});

/** The addresses of the project's containers that use this server. */
async function hostsOfApps(at: EndpointView, apps: readonly LoginApp[], { tools }: Situation): Promise<string[]> {
  const listed = (await Promise.all(apps.map((app) => containersOf(app, tools)))).flat();
  const consumers = at.get('containers')?.containers.filter(({ part }) => part === 'consumer') ?? [];
  return [
    ...listed.flatMap(({ hosts }) => hosts),
    ...consumers.flatMap(({ networks }) => networks.flatMap(({ address }) => address ?? [])),
  ];
}

/** The server knows this password: only the application lacks it. */
async function accepts({ target, tools }: Situation, password: string): Promise<boolean> {
  const [endpoint] = endpointsOf(target);
  if (endpoint === undefined) return false;
  const credentials = { username: target.credentials.username, password };
  try {
    const { connection } = await openServer(endpoint, { ...target, admin: null, credentials }, tools.signal);
    connection.close();
    return true;
  } catch (error) {
    if (!isRediscueError(error)) throw error;
    return false;
  }
}

/** Only somebody who can log in can change a password. */
async function refuseWithoutRights({ subject }: EndpointView, { tools }: Situation, file: string | undefined) {
  try {
    await (await tools.server(subject)).call('ACL', 'USERS');
  } catch (error) {
    if (!isRediscueError(error)) throw error;
    throw runErrors.notPossible({
      why:
        file === undefined
          ? `${subject} needs a password that this project doesn't have`
          : `${subject} refuses the password in ${file}`,
      instead:
        'If you know the password, write it to a file: rediscue run set-app-password redis-password.txt\n' +
        'If not, set REDIS_ADMIN_URL to the URL of an administrator. Rediscue then makes a new password.',
    });
  }
}
