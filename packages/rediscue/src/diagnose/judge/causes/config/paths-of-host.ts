import { dirname } from 'node:path/posix';
import { inServers } from '../declared/faults.ts';
import { placeOf } from '../declared/places.ts';
import { covers, imageFamily, isContainer } from '../declared/server.ts';
import type { FilePlace, ProgramView, ProjectView } from '../define.ts';
import { change, composeUp, type Edit, edit, fix } from '../fixes/index.ts';
import { answersRedis, runningContainer } from '../live/index.ts';

type Setting = NonNullable<ProgramView['server']>['settings'][number];

/** Files that a server opens when it starts, and without which it exits. */
const opened: Readonly<Record<string, { noun: string; folderOf: (user: string) => string }>> = {
  unixsocket: { noun: 'socket', folderOf: (user) => `/run/${user}` },
  logfile: { noun: 'log', folderOf: (user) => `/var/log/${user}` },
};

/** Folders in which only root creates files. One below /etc or /usr may have been made for the server. */
const ofRoot =
  /^\/(?:|(?:var\/)?run|var(?:\/log|\/lib)?|etc|usr(?:\/local)?(?:\/s?bin|\/etc|\/lib)?|(?:root|s?bin|boot)(?:\/.*)?)$/;

/** Paths that the packages of Debian, Ubuntu, Fedora and others configure. They run the server as its own user. */
const ofPackage = /^\/(?:var\/)?(?:run|log|lib)\/(redis|valkey)(?:\/|$)/;

const settingOf = ({ server }: ProgramView, name: string): Setting | undefined =>
  server?.settings.findLast((each) => each.name === name);

/** The user that runs a server on its host, where files show that it is not root. */
function userOf(server: ProgramView, { programs }: ProjectView): string | null {
  const { file } = server.place;
  const isStartedBy = ({ command }: ProgramView) => command?.value.some((word) => word.endsWith(`/${file}`)) === true;
  if (
    programs.some(({ mounts }) => mounts.some(({ source }) => source !== null && `${file}/`.startsWith(`${source}/`)))
  )
    return null;
  const unit = programs.find((each) => each.format === 'systemd' && each.kind === 'redis' && isStartedBy(each));
  if (unit) return unit.user === null || /^(root|0)$/.test(unit.user.value) ? null : unit.user.value;
  const paths = ['pidfile', 'logfile', 'dir'].map((name) => server.setting(name) ?? '');
  return paths.map((path) => ofPackage.exec(path)?.[1]).find((user) => user !== undefined) ?? null;
}

/** A path is changed for the server, and for the applications that connect to it. */
export function moved({ place, values: [path = ''] }: Setting, to: string, project: ProjectView) {
  const places: FilePlace[] = [
    place,
    ...project.targets.flatMap((target) => (target.declared?.path === path && placeOf(target)) || []),
  ];
  const edits = places.flatMap(({ file, line }): Edit[] =>
    line === undefined ? [] : [{ file, line, find: path, replace: to }],
  );
  return {
    places,
    remedy: fix(
      `Write \`${to}\` instead of \`${path}\``,
      places.map((each) => edit(each)),
      { edits },
    ),
  };
}

/** A server of the host that may not create its socket or its log. */
export const unwritablePaths = inServers((server, project) => {
  const user = server.format === 'redis-conf' ? userOf(server, project) : null;
  if (user === null) return null;
  return Object.entries(opened).flatMap(([name, { noun, folderOf }]) => {
    const setting = settingOf(server, name);
    const path = setting?.values[0] ?? '';
    if (setting === undefined || !path.startsWith('/') || !ofRoot.test(dirname(path))) return [];
    const file = path.slice(path.lastIndexOf('/') + 1);
    const { places, remedy } = moved(setting, `${folderOf(user)}/${file}`, project);
    return {
      which: name,
      summary:
        `The server does not start with ${server.place.file}: it runs as the user \`${user}\`, who can't create its ` +
        `${noun} in ${dirname(path)}.`,
      why: `the server can't create ${path}`,
      where: places,
      // Packages make the folders of their own users alone.
      remedies: /^(redis|valkey)$/.test(user)
        ? remedy
        : change(`Use a folder that \`${user}\` may write to`, setting.place),
    };
  });
});

/** Folders that the official images have, among those that a configuration may name. */
const inImage =
  /^\/(?:|data|tmp|run|etc|home|mnt|opt|srv|root|dev(?:\/.*)?|proc\/.*|var(?:\/(?:log|lib|run|tmp|cache))?)$/;

/** A container that starts a server with the configuration of a host. */
export const hostSettings = inServers((server, project) => {
  const [first = ''] = server.command?.value ?? [];
  const isDirect = /(^|\/)(redis|valkey)-server$|\.conf$/.test(first);
  if (!isContainer(server) || server.isBuilt || imageFamily(server) !== 'official' || !isDirect) return null;
  const background = settingOf(server, 'daemonize');
  const isMissing = (folder: string) =>
    folder.startsWith('/') &&
    !inImage.test(folder) &&
    // The engine makes the working folder and the folders above a mount, too.
    !covers({ target: folder }, server.workingFolder ?? '/') &&
    !server.mounts.some((mount) => covers(mount, folder) || covers({ target: folder }, mount.target));
  const lost = ['dir', ...Object.keys(opened)].flatMap((name) => {
    const setting = settingOf(server, name);
    const path = setting?.values[0] ?? '';
    const folder = name === 'dir' ? path.replace(/(?<=.)\/$/, '') : dirname(path);
    return setting && isMissing(folder) ? [{ name, setting, path, folder }] : [];
  });
  // A container that still runs with earlier settings may have the only copy of the data.
  const isUp = project.targets.some(({ endpoints }) =>
    endpoints.some((at) => answersRedis(at) && runningContainer(at)?.service === server.name),
  );
  const start = !isUp && server.createdIn !== undefined && composeUp(server, server.createdIn);
  return [
    ...(background?.values[0]?.toLowerCase() === 'yes'
      ? [
          {
            which: 'daemonize',
            summary:
              `\`${server.name}\` stops as soon as it has started: \`daemonize yes\` sends the server to the ` +
              'background, and a container ends with its first process.',
            why: 'the server goes to the background, and its container ends',
            where: background.place,
            remedies: change(
              'Write `daemonize no`',
              background.place,
              { find: 'daemonize yes', replace: 'daemonize no' },
              start,
            ),
          },
        ]
      : []),
    ...lost.map(({ name, setting, path, folder }) => {
      const right = { dir: '/data', logfile: '""' }[name] ?? '/tmp/redis.sock';
      return {
        which: name,
        summary: `\`${server.name}\` does not start: its image has no folder ${folder}, which \`${name}\` needs.`,
        why: `the image has no folder ${folder}`,
        where: setting.place,
        remedies: change(
          `Write \`${name} ${right}\`, or mount a volume at ${folder}`,
          setting.place,
          // A path in quotes must not get a second pair.
          name === 'logfile' ? { find: `logfile ${path}`, replace: 'logfile ""' } : { find: path, replace: right },
          start,
        ),
      };
    }),
  ];
});
