import { chmodSync, mkdirSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Authority, freePort, Server, tlsOnly, type World } from '../../../../../testbed/index.ts';
import { host } from '../connect.ts';
import type { Config, Place, Setup, StageOptions, Started } from '../stage-options.ts';

/** A server that is always started by the same command. */
class InstalledServer extends Server {
  command: readonly string[] = [];

  override async start(): Promise<this> {
    const [program = '', ...words] = this.command;
    this.output = '';
    const onOutput = (text: string) => {
      this.output += text;
    };
    this.child = this.world.spawn(program, words, { cwd: this.folder, onOutput });
    return this;
  }
}

/** Writes the files of a server or a pair. It doesn't start them. */
export async function install(world: World, options: StageOptions, setup: Setup): Promise<Started> {
  const { binary, password, topology } = options;
  const hasReplica = topology === 'pair' || setup.replica !== undefined;
  const ports = hasReplica ? [await freePort(), await freePort()] : [await freePort()];
  const authority = setup.hasTls && new Authority(world);
  const certificate = authority?.issue('redis');
  if (certificate) chmodSync(certificate.key, 0o644);
  const appPassword = world.secret();
  const appUser = setup.appRights === undefined ? [] : [`app on >${appPassword} ~* &* ${setup.appRights}`];
  const servers = ports.map((port, index) => {
    const server = new InstalledServer(world, port, { binary, name: `redis-${index + 1}` });
    const config = {
      port: String(port),
      ...(authority && certificate && { ...tlsOnly(port, authority, certificate), 'tls-replication': 'yes' }),
      ...(password !== null && { requirepass: password, ...(hasReplica && { masterauth: password }) }),
      ...(index === (setup.replica === 'first' ? 0 : 1) && { replicaof: `${host} ${ports[1 - index]}` }),
      ...options.config,
      ...setup.config,
      ...(setup.configCommand && { 'rename-command CONFIG': setup.configCommand }),
      user: [options.config.user ?? [], appUser].flat(),
    };
    const words = writeFiles(server, config, setup);
    server.command = [...(setup.runsAsNobody ? giveToNobody(server, setup) : []), binary, ...words];
    return server;
  });
  const urlOf = (login: string) => `${setup.hasTls ? 'rediss' : 'redis'}://${login}${host}:${ports[0]}`;
  const adminUrl = urlOf(password === null ? '' : `:${password}@`);
  return {
    servers,
    sentinels: [],
    url: appUser.length > 0 ? urlOf(`app:${appPassword}@`) : adminUrl,
    adminUrl,
    ...(authority && { caFile: authority.certificate }),
    commands: servers.map(({ command }) => command.join(' ')),
  };
}

/** Returns the server's arguments. */
function writeFiles({ folder, configFile }: Server, config: Config, setup: Setup): string[] {
  // Redis resolves a path from where it is, which is the data folder once it has read `dir`.
  const pathTo = (name: string, from = '..') => `${setup.hasRelativePaths ? from : folder}/${name}`;
  const write = (name: string, lines: string[]) => writeFileSync(join(folder, name), `${lines.join('\n')}\n`);
  const hasAclFile = setup.places?.user === 'aclfile';
  const all: Config = {
    bind: host,
    logfile: pathTo('redis.log'),
    save: '""',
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

/** Returns the prefix of its command. */
function giveToNobody({ world, folder, logFile }: Server, { isFileReadOnly }: Setup): string[] {
  chmodSync(world.folder, 0o755);
  writeFileSync(logFile, '');
  world.run('chown', ['-R', '65534:65534', ...(isFileReadOnly ? [join(folder, 'data'), logFile] : [folder])]);
  return ['setpriv', '--reuid=65534', '--regid=65534', '--clear-groups'];
}
