import { chmodSync, mkdirSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Authority, freePort, tlsOnly, type World } from '../../../../../testbed/index.ts';
import { host } from '../connect.ts';
import { ComposeServer } from '../runners/compose.ts';
import { DockerServer } from '../runners/docker.ts';
import { InstalledServer } from '../runners/installed.ts';
import { UnitServer } from '../runners/unit.ts';
import type { Config, Place, Setup, StageOptions, Started } from '../stage-options.ts';

const kinds = { process: InstalledServer, systemd: UnitServer, docker: DockerServer, compose: ComposeServer };

/** Writes the files of a server or a pair. It doesn't start them. */
export async function install(world: World, options: StageOptions, setup: Setup): Promise<Started> {
  const { binary, password, topology, runner } = options;
  const hasReplica = topology === 'pair' || setup.replica !== undefined;
  const ports = hasReplica ? [await freePort(), await freePort()] : [await freePort()];
  const authority = setup.hasTls && new Authority(world);
  const certificate = authority?.issue('redis');
  if (certificate) chmodSync(certificate.key, 0o644);
  const appPassword = world.secret();
  const appUser = setup.appRights === undefined ? [] : [`app on >${appPassword} ~* &* ${setup.appRights}`];
  const servers = ports.map((port, index) => new kinds[runner](world, port, { binary, name: `redis-${index + 1}` }));
  for (const server of servers) server.setup = setup;
  const commands = servers.map((server, index) => {
    // The checker tells the servers of a pair apart by their ports.
    if (server instanceof DockerServer && !hasReplica && !setup.hasHostNetwork) server.innerPort = 6379;
    const port = server instanceof DockerServer ? server.innerPort : server.port;
    const other = servers[1 - index];
    const config = {
      ...server.config,
      port: String(port),
      ...(authority && certificate && { ...tlsOnly(port, authority, certificate), 'tls-replication': 'yes' }),
      ...(password !== null && { requirepass: password, ...(hasReplica && { masterauth: password }) }),
      ...(index === (setup.replica === 'first' ? 0 : 1) && { replicaof: `${other?.address} ${other?.port}` }),
      ...options.config,
      ...setup.config,
      ...(setup.configCommand && { 'rename-command CONFIG': setup.configCommand }),
      user: [options.config.user ?? [], appUser].flat(),
    };
    const words = writeFiles(server, config, setup);
    if (setup.runsAsNobody && !(server instanceof DockerServer)) giveToNobody(server, setup);
    return server.register(words);
  });
  const urlOf = (login: string) => `${setup.hasTls ? 'rediss' : 'redis'}://${login}${host}:${ports[0]}`;
  const adminUrl = urlOf(password === null ? '' : `:${password}@`);
  return {
    servers,
    sentinels: [],
    url: appUser.length > 0 ? urlOf(`app:${appPassword}@`) : adminUrl,
    adminUrl,
    ...(authority && { caFile: authority.certificate }),
    commands,
  };
}

/** Returns the server's arguments. */
function writeFiles(server: InstalledServer, config: Config, setup: Setup): string[] {
  const { folder, configFile } = server;
  const pathTo = server.pathTo.bind(server);
  const write = (name: string, lines: string[]) => writeFileSync(join(folder, name), `${lines.join('\n')}\n`);
  const hasAclFile = setup.places?.user === 'aclfile';
  const all: Config = {
    bind: host,
    logfile: pathTo('redis.log'),
    save: '""',
    // As in the redis.conf that Redis comes with.
    ...(setup.hasNeighbour && { appendonly: 'no' }),
    'repl-diskless-sync-delay': '0',
    ...(hasAclFile && { aclfile: pathTo('users.acl') }),
    ...config,
  };
  const linesIn = (place: Place) =>
    Object.entries(all)
      .filter(([name]) => (setup.places?.[name] ?? 'file') === place)
      .flatMap(([name, values]) => [values].flat().map((value) => `${name} ${value}`));
  if (hasAclFile) {
    const login = config.requirepass === undefined ? 'nopass' : `>${config.requirepass}`;
    write('users.acl', [`user default on ${login} ~* &* +@all`, ...linesIn('aclfile')]);
  }
  const main = [`dir ${pathTo('data', '.')}`, ...linesIn('file')];
  if (setup.hasNoFile) {
    rmSync(configFile);
    return asArguments([...main, ...linesIn('include'), ...linesIn('arguments')]);
  }
  if (linesIn('include').length > 0) {
    write('local.conf', linesIn('include'));
    main.splice(setup.includesFirst ? 1 : main.length, 0, `include ${pathTo('local.conf')}`);
  }
  write('redis.conf', main);
  if (setup.isFileLinked) {
    mkdirSync(join(folder, 'shared'));
    renameSync(configFile, join(folder, 'shared/redis.conf'));
    symlinkSync('shared/redis.conf', configFile);
  }
  return [pathTo('redis.conf', '.'), ...asArguments(linesIn('arguments'))];
}

const asArguments = (lines: readonly string[]): string[] =>
  lines.flatMap((line) => `--${line}`.split(' ')).map((word) => (word === '""' ? '' : word));

function giveToNobody({ world, folder, logFile }: InstalledServer, { isFileReadOnly }: Setup): void {
  chmodSync(world.folder, 0o755);
  writeFileSync(logFile, '');
  world.run('chown', ['-R', '65534:65534', ...(isFileReadOnly ? [join(folder, 'data'), logFile] : [folder])]);
}
