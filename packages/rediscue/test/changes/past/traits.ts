import { appendFileSync } from 'node:fs';
import { addressOf } from '../runners/installed.ts';
import type { Scene } from '../scene.ts';
import type { Stage } from '../stage.ts';
import { hostOf, type Place, type Runner, type Setup, type Topology } from '../stage-options.ts';

/** One way in which a server differs from a tidy one. */
export interface Trait extends Setup {
  name: string;
  /** How often it is drawn. Infinity: only for the scenes that name it. */
  oneIn: number;
  /** A server has only one trait of a group. */
  group?: string;
  /** Default: all. */
  runners?: readonly Runner[];
  /** False where it would take away what the scene is about. */
  fits?(scene: Scene, topology: Topology): boolean;
  /** False where other traits rule it out. The control run would show that too, but takes longer. */
  goesWith?(setup: Setup): boolean;
  /** Replaces the append-only file. */
  persistence?: Scene['config'];
  /** Happens before the app connects. */
  first?(stage: Stage): unknown;
  /** Happens once the servers have data. */
  later?(stage: Stage): unknown;
  /** The directives whose running values the files don't explain. */
  unexplained?: readonly string[];
}

type Part = Omit<Trait, 'name' | 'oneIn'>;

const put = (place: Place, ...names: [string, ...string[]]): Part => ({
  group: names[0],
  places: Object.fromEntries(names.map((name) => [name, place])),
  ...((place === 'arguments' || place === 'nowhere') && { unexplained: names }),
});
const limits = (place: Place): Part => ({ ...put(place, 'maxmemory', 'timeout'), config: { timeout: '900' } });
const saves = (persistence: Scene['config']): Part => ({ group: 'data', persistence, fits: ({ config }) => !config });
const user: Part = { appRights: '+@all', fits: ({ hasNoPassword }) => !hasNoPassword };
const narrowUser: Part = { ...user, group: 'rights', appRights: '+@all -@admin -@dangerous +info' };
const replica: Part = { group: 'replica', replica: 'second', fits: (_, topology) => topology === 'server' };
const promoted: Part = { group: 'replica', replica: 'first' };
const nobody: Part = { group: 'owner', runsAsNobody: true, fits: () => process.getuid?.() === 0 };
const noFile: Part = { group: 'file', hasNoFile: true, fits: ({ situation }) => situation !== 'ignored' };
const onHost: Part = { runners: ['process', 'systemd'] };
const inContainer: Part = { runners: ['docker'] };
const inCompose: Part = { runners: ['compose'] };
const hasFile = ({ hasNoFile }: Setup) => !hasNoFile;
const canRewrite = (setup: Setup) =>
  hasFile(setup) &&
  !setup.isFileReadOnly &&
  !setup.mountsEachFile &&
  !['include', 'arguments'].includes(setup.places?.user ?? '');
/** With the same port or the same primary, it would be no server of its own. */
const canShare = (setup: Setup) => hasFile(setup) && !setup.hasHostNetwork && setup.replica !== 'first';
const keepsPasswords = ({ command }: Scene) => !/password|rotat|breach/.test(command);
const takesTarget = (scene: Scene) => keepsPasswords(scene) && /^(run|config|acl) /.test(scene.command);

/** Where two rows set the same, the later one wins. */
export const traits: readonly Trait[] = [
  { name: 'snapshots', oneIn: 4, ...saves({ save: '3600 1' }) },
  { name: 'snapshots-and-log', oneIn: 4, ...saves({ save: '3600 1', appendonly: 'yes' }) },
  { name: 'no-persistence', oneIn: 8, ...saves({}), fits: ({ config, outage }) => !config && !outage },
  { name: 'one-database', oneIn: 3, later: emptySecondDatabase },

  { name: 'limits-in-include', oneIn: 5, ...limits('include') },
  { name: 'limits-in-arguments', oneIn: 4, ...limits('arguments') },
  { name: 'persistence-in-include', oneIn: 7, ...put('include', 'appendonly', 'save') },
  { name: 'persistence-in-arguments', oneIn: 5, ...put('arguments', 'appendonly', 'save') },
  { name: 'password-in-include', oneIn: 7, ...put('include', 'requirepass', 'masterauth') },
  { name: 'password-in-arguments', oneIn: 5, ...put('arguments', 'requirepass', 'masterauth') },
  { name: 'role-in-file', oneIn: Infinity, ...put('file', 'replicaof') },
  { name: 'role-in-include', oneIn: 5, ...put('include', 'replicaof') },
  { name: 'role-in-arguments', oneIn: 4, ...put('arguments', 'replicaof') },
  { name: 'include-first', oneIn: 3, includesFirst: true },
  { name: 'own-file', oneIn: Infinity, group: 'file' },
  { name: 'no-file', oneIn: 14, ...noFile },
  { name: 'linked-file', oneIn: 10, group: 'file', isFileLinked: true },
  { name: 'relative-paths', oneIn: 5, ...onHost, hasRelativePaths: true },
  { name: 'outside-project', oneIn: 2, isOutsideProject: true, fits: ({ needsServerFiles }) => !needsServerFiles },
  { name: 'other-owner', oneIn: 10, ...onHost, ...nobody },
  { name: 'read-only-file', oneIn: 16, ...nobody, isFileReadOnly: true },
  { name: 'daemon', oneIn: 6, ...onHost, config: { daemonize: 'yes' } },
  { name: 'visible-arguments', oneIn: 8, config: { 'set-proc-title': 'no' } },
  { name: 'tls', oneIn: 8, hasTls: true },

  { name: 'restart-policy', oneIn: 2, runners: ['systemd', 'docker'], hasRestartPolicy: true },
  { name: 'volume', oneIn: 2, ...inContainer, hasVolume: true },
  { name: 'mounted-files', oneIn: 4, ...inContainer, mountsEachFile: true },
  { name: 'host-network', oneIn: 5, ...inContainer, hasHostNetwork: true },
  { name: 'only-command', oneIn: 3, ...inCompose, ...noFile },
  { name: 'command-list', oneIn: 2, ...inCompose, hasCommandList: true },
  { name: 'shared-file', oneIn: 2, ...inCompose, hasNeighbour: true, goesWith: canShare },

  { name: 'no-password', oneIn: 6, hasNoPassword: true, fits: keepsPasswords },
  { name: 'user-in-file', oneIn: 10, ...user, ...put('file', 'user') },
  { name: 'user-in-include', oneIn: 7, ...user, ...put('include', 'user') },
  { name: 'user-in-arguments', oneIn: 8, ...user, ...put('arguments', 'user') },
  { name: 'user-in-aclfile', oneIn: 8, ...user, ...put('aclfile', 'user') },
  { name: 'user-by-hand', oneIn: 8, ...user, ...put('nowhere', 'user'), first: addUsers },
  { name: 'narrow-user', oneIn: 20, ...narrowUser },
  { name: 'narrow-user-and-admin', oneIn: 8, ...narrowUser, hasAdminUrl: true },
  { name: 'typed-url', oneIn: 7, isUrlTyped: true, fits: takesTarget },

  { name: 'replica', oneIn: 4, ...replica },
  { name: 'stopped-replica', oneIn: 12, ...replica, later: stopReplica },
  { name: 'promoted-earlier', oneIn: 12, goesWith: canRewrite, first: swapRoles, ...promoted },
  { name: 'promoted-unsaved', oneIn: Infinity, first: promote, ...promoted },

  { name: 'rewritten', oneIn: 7, fits: (scene) => !scene.traits, goesWith: canRewrite, later: rewrite },
  { name: 'edited-file', oneIn: 7, unexplained: ['maxmemory', 'hz'], goesWith: hasFile, later: editFile },
  { name: 'unsaved-setting', oneIn: 7, later: (stage) => stage.configureByHand('maxmemory', '250mb') },
  { name: 'renamed-config', oneIn: 20, configCommand: 'SETTINGS' },
  { name: 'removed-commands', oneIn: 10, config: { 'rename-command': ['FLUSHALL ""', 'DEBUG ""', 'MONITOR ""'] } },
];

export const worksUnder = ({ runners }: Trait, runner: Runner): boolean =>
  runners?.some((each) => each === runner || each === hostOf(runner)) ?? true;

export const isOfScene = ({ name }: Trait, scene: Scene): boolean => scene.traits?.includes(name) ?? false;

export const namesOf = (chosen: readonly Trait[]): string => chosen.map(({ name }) => name).join(',') || 'none';

export function setupOf(chosen: readonly Trait[]): Setup {
  const merged = (part: 'config' | 'places') => Object.assign({}, ...chosen.map((trait) => trait[part]));
  return Object.assign({}, ...chosen, { config: merged('config'), places: merged('places') });
}

async function emptySecondDatabase(stage: Stage): Promise<void> {
  await stage.on(stage.first, (redis) => redis.multi().select(1).del('order:1', 'cart:1').exec());
}

/** Only on the primary: Redis doesn't replicate users. */
async function addUsers(stage: Stage): Promise<void> {
  const app = `app on >${stage.password} ~* &* ${stage.options.setup?.appRights}`;
  for (const line of [app, stage.options.config.user ?? []].flat())
    await stage.send([stage.first], 'ACL', 'SETUSER', ...line.split(' '));
}

async function stopReplica(stage: Stage): Promise<void> {
  for (const server of stage.servers.slice(1)) {
    await stage.stop(server, 'SIGTERM');
    stage.forget(server);
  }
}

async function swapRoles(stage: Stage): Promise<void> {
  await stage.send([stage.first], 'REPLICAOF', 'NO', 'ONE');
  await stage.send(stage.servers.slice(1), 'REPLICAOF', addressOf(stage.first), String(stage.first.port));
  await rewrite(stage);
}

/** The old primary still runs, and gets none of the app's writes. */
async function promote(stage: Stage): Promise<void> {
  await stage.untilLinked();
  await stage.send([stage.first], 'REPLICAOF', 'NO', 'ONE');
  for (const server of stage.servers.slice(1)) stage.forget(server);
}

async function rewrite(stage: Stage): Promise<void> {
  await stage.send(stage.servers, 'CONFIG', 'REWRITE');
}

function editFile({ first }: Stage): void {
  appendFileSync(first.configFile, 'maxmemory 150mb\nhz 15\n');
}
