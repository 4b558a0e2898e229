import { anyPattern } from '../../../common/any-pattern.ts';
import type { EndpointView } from '../define.ts';
import { type Action, administer, edit, fix, run, serverUser } from '../fixes/index.ts';
import { appendOnlyOn, atLeast, isDown, portOf } from '../live/index.ts';
import { afterCopy, copyTo, keepFilesIn } from './recover.ts';

const systemFolder = anyPattern(
  /^\/(?:(?:home|media|mnt|opt|run|srv|tmp|var(?:\/(?:lib|log|run|www))?)\/?)?$/,
  /^\/(?:bin|boot|dev|etc|lib\w*|proc|root|sbin|sys|usr(?!\/local\/var\/\w+\/(?:redis|valkey)))(?:\/|$)/,
  /^\/(?:(?:home|Users)\/(?!redis|valkey)[^/]+\/?$|var\/spool\/cron)/,
);

/** Folders of the system. A server that is started there by hand, without `dir`, would keep its data in them. */
export const isOfSystem = (directory: string): boolean => systemFolder.test(directory);

/** Accounts of people begin here; those below, and the last one, only run services. */
const firstPerson = 1000;
const nobody = 65_534;

/** Somebody started it by hand, perhaps without the rights of root. */
function isStartedByPerson(at: EndpointView): boolean {
  const { uid, containerId } = at.get('process') ?? {};
  return uid != null && uid >= firstPerson && uid !== nobody && !containerId;
}

/** A folder of the system stays as it is: the server gets one of its own, and the data is copied there first. */
export function moveData(at: EndpointView, directory: string): Action {
  const place = at.get('configFile')?.directives.findLast(({ name }) => name.toLowerCase() === 'dir')?.place;
  if (isDown(at))
    return fix(
      `${directory} belongs to the system. Copy the server's data files to a folder of its own, set \`dir\` to that ` +
        'folder, and start the server',
      place && edit(place),
    );
  // A server that can't save refuses to stop otherwise.
  const moveTo = (folder: string) => [
    keepFilesIn(at, folder),
    copyTo(at, folder),
    place && edit(place),
    administer(at, 'SHUTDOWN', 'NOSAVE'),
  ];
  // With the append-only file on, the next start ignores the copy.
  const once =
    appendOnlyOn(at) === true
      ? '. Start it once with `appendonly no`, so that it loads the copy, and turn the append-only file on again'
      : '';
  if (isStartedByPerson(at)) {
    const own = 'redis-data';
    return fix(
      `${directory} belongs to the system. Copy the data to the folder ${own}, stop the server, and start it with ` +
        `the whole path of this folder as \`dir\`${once}${afterCopy(at)}`,
      [run('mkdir', '-p', own), moveTo(own)],
    );
  }
  const user = serverUser(at);
  // Another server may have its data in the folder above.
  const own = `/var/lib/${user === 'valkey' ? 'valkey' : 'redis'}/${portOf(at) ?? 'data'}`;
  const steps = [
    run('install', '-d', ...(user === null ? [] : ['-o', user]), '-m', '0750', own),
    // Since 7.0, `dir` can't be changed while the server runs.
    ...(atLeast(at, 7, 0) === false
      ? [
          keepFilesIn(at, own),
          administer(at, 'CONFIG', 'SET', 'dir', own),
          administer(at, 'BGSAVE'),
          place && edit(place),
        ]
      : moveTo(own)),
  ];
  const where = place ? '' : ' in its configuration, or start it with `--dir`';
  return fix(
    `${directory} belongs to the system. Copy the data to ${own}, set \`dir ${own}\`${where}, and restart the server` +
      `${once}${atLeast(at, 7, 0) === false ? '' : afterCopy(at)}`,
    steps,
  );
}
