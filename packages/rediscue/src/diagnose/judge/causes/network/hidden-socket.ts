import { dirname } from 'node:path/posix';
import { moved } from '../config/paths-of-host.ts';
import { declaredServers } from '../declared/connections.ts';
import { inConnections, programs } from '../declared/faults.ts';
import { placeOf } from '../declared/places.ts';
import { passedLiveCheck } from '../declared/purpose.ts';
import { covers } from '../declared/server.ts';
import type { ProgramView, ProjectView } from '../define.ts';
import { change } from '../fixes/index.ts';

const mountAt = ({ mounts }: ProgramView, path: string) =>
  mounts.find((mount) => covers(mount, dirname(path)) || mount.target === path);

/** The unit of systemd that starts a server with this configuration. */
const unitOf = ({ place: { file } }: ProgramView, { programs: all }: ProjectView): ProgramView | undefined =>
  all.find(
    ({ format, kind, command }) =>
      format === 'systemd' && kind === 'redis' && command?.value.some((word) => word.endsWith(`/${file}`)),
  );

/** Debian and Ubuntu start the server of their package with a `/tmp` of its own. */
const isOfDebian = (server: ProgramView): boolean => /\/redis-server\.pid$/.test(server.setting('pidfile') ?? '');

/** A server makes its socket where only its own processes see it. */
export const hiddenSocket = inConnections((connection, project) => {
  const { target, program } = connection;
  const path = target.declared?.path ?? null;
  if (path === null || passedLiveCheck(project, [path])) return null;
  const servers = declaredServers(project).filter((server) => server.setting('unixsocket') !== undefined);
  if (program !== null && program.runs !== 'host') {
    const server = servers.find(({ group, subject }) => group === program.group && subject !== program.subject);
    const own = mountAt(program, path);
    const theirs = server && mountAt(server, server.setting('unixsocket') ?? '');
    if (!server || (own && theirs && own.source === theirs.source)) return null;
    const folder = dirname(server.setting('unixsocket') ?? path);
    return {
      which: path,
      summary:
        `\`${program.name}\` connects to the socket ${path}, but \`${server.name}\` makes its socket in its own ` +
        'container: they share no volume there.',
      why: `\`${program.name}\` has no such socket`,
      evidence: ['target', programs(program, server)],
      where: [placeOf(target), server.place],
      remedies: change(
        `Mount one volume at ${folder} in \`${server.name}\` and at ${dirname(path)} in \`${program.name}\``,
        server.place,
      ),
    };
  }
  const server = servers.find((each) => each.runs === 'host' && each.setting('unixsocket') === path);
  const setting = server?.server?.settings.findLast(({ name }) => name === 'unixsocket');
  if (!server || !setting) return null;
  const unit = unitOf(server, project);
  const hidden = [unit, program].find((each) => each && mountAt(each, path)?.kind === 'tmpfs');
  if (!hidden && (unit !== undefined || !isOfDebian(server) || !/^\/(?:var\/)?tmp\//.test(path))) return null;
  const { places, remedy } = moved(setting, '/run/redis/redis.sock', project);
  return {
    which: path,
    summary:
      `The application can't see the socket ${path}: systemd gives ` +
      `${hidden ? `\`${hidden.name}\`` : 'the server'} a ${path.startsWith('/var') ? '/var/tmp' : '/tmp'} of its own ` +
      '(`PrivateTmp`).',
    why: `${path} is in a folder that systemd hides`,
    evidence: ['target', programs(server, ...(hidden ? [hidden] : []))],
    where: [...places, hidden && mountAt(hidden, path)?.place],
    remedies: remedy,
  };
});
