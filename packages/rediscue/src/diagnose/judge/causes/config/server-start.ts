import { basename, relative, resolve } from 'node:path/posix';
import { canonicalName } from '../../../../common/redis/known-directives.ts';
import { isModuleOfImage } from '../../../../common/redis/server-images.ts';
import type { EndpointView, FilePlace } from '../define.ts';
import { runningContainer } from '../live/index.ts';
import { defaultsOf } from './defaults.ts';
import { changedAfterStart, ownFile, plainValue, savePoints, unitCommand } from './own-file.ts';

// Which values of a running server its files explain, and which may come from its arguments. A name here is a setting,
// `replicaof` for the role, `user NAME` or `loadmodule FILE`.

interface Line {
  name: string;
  values: string[];
  place: FilePlace;
}

export interface ServerStart {
  /** The file that CONFIG REWRITE writes. */
  file: string;
  /** With those of included files. Null: they can't be read from here. */
  lines: readonly Line[] | null;
  /** An included file couldn't be read. */
  isPartial: boolean;
  /** These are all the lines that the server read at its start. */
  isUnchanged: boolean;
  /** The line of its file below which CONFIG REWRITE adds what the file lacked. */
  generatedFrom?: number;
  /** Its start command, as far as it is known. */
  command: readonly string[];
  /** The length of its hidden command leaves no room for an option. */
  seemsBare: boolean;
  /** Without users of an ACL file, and without a default user that only has `requirepass`. */
  running: ReadonlyMap<string, string>;
  /** With the section `commandstats`. */
  info(field: string): string | undefined;
}

/** A server doesn't start if it gets one of these twice. */
export const isDeclaredOnce = (name: string): boolean => name.includes(' ');

/** Some settings have two names. */
export const mainName = (name: string): string =>
  isDeclaredOnce(name)
    ? name
    : canonicalName(name).replace('-ziplist-', '-listpack-').replace('lua-time-limit', 'busy-reply-threshold');

export function nameOf({ name, values: [first = ''] }: Pick<Line, 'name' | 'values'>): string {
  if (name === 'user') return `user ${first}`;
  return name === 'loadmodule' ? `loadmodule ${basename(first)}` : mainName(name);
}

export const linesFor = ({ lines }: ServerStart, name: string): Line[] =>
  (lines ?? []).filter((line) => nameOf(line) === mainName(name));

/** The line of an included file that has the last word. */
export function includedLine(start: ServerStart, name: string): Line | null {
  const last = linesFor(start, name).at(-1);
  return last === undefined || last.place.file === start.file ? null : last;
}

/** The options of a command by name, also inside `sh -c`. */
export function optionsIn(command: readonly string[]): Map<string, string> {
  const options = ` ${command.join(' ')}`.replaceAll(/["']/g, '').split(/\s--/).slice(1);
  return new Map(
    options.map((option) => {
      const [name = '', ...values] = option.trim().split(/\s+/);
      return [nameOf({ name: name.toLowerCase(), values }), values.join(' ')];
    }),
  );
}

/** However a file or the server writes it. */
export const comparable = (name: string, value: string): string =>
  /pass|auth$|^user /.test(name)
    ? value
    : value
        .replace(/^no one$/i, '')
        .split(/\s+/)
        .map((word) => plainValue(name, word))
        .join(' ');

const emptyByDefault = ['replicaof', 'masterauth', 'masteruser', 'requirepass', 'aclfile'];

function defaultOf({ info }: ServerStart, name: string): string | undefined {
  if (name === 'port') return '6379';
  return emptyByDefault.includes(name) ? '' : defaultsOf(info).get(name);
}

/** Each class of clients has its own limits, and keeps them until a line names it. */
function bufferLimits(values: readonly string[]): string {
  const limits = values.join(' ').toLowerCase().replaceAll('replica', 'slave');
  return [...new Map([...limits.matchAll(/(\S+)(?: \S+){3}/g)].map(([all, kind]) => [kind, all])).values()].join(' ');
}

/** Whether the files give the value that the server has. Undefined: that can't be known. */
export function isExplained(start: ServerStart, name: string): boolean | undefined {
  const [now, lines] = [start.running.get(name), linesFor(start, name)];
  if (start.lines === null || now === undefined) return undefined;
  if (isDeclaredOnce(name)) return lines.length > 0;
  const values = [defaultOf(start, name) ?? [], ...lines.map((line) => line.values.join(' '))].flat();
  if (name === 'dir') return isFolderExplained(start, now, values.at(-1));
  if (values.length === 0) return undefined;
  const last = name === 'client-output-buffer-limit' ? bufferLimits(values) : values.at(-1);
  // Save points add up, except after an `include`.
  const all = name === 'save' ? savePoints({ directives: lines }) : undefined;
  const readings = linesFor(start, 'include').length > 0 ? [all, last] : [all ?? last];
  return readings.some((value) => value !== undefined && comparable(name, value) === comparable(name, now));
}

/** Without a line, it is the folder of the start. People start a server beside its file, or above it. */
function isFolderExplained({ file }: ServerStart, now: string, written = '.'): boolean {
  const path = resolve('/', written);
  return path === '/' ? !relative(now, file).startsWith('..') : now.endsWith(path);
}

/** Since 7.0, a server counts each subcommand. */
function callsOf({ info }: ServerStart, command: string): number {
  const counts = new URLSearchParams(info(`cmdstat_${command}`)?.replaceAll(',', '&'));
  return Number(counts.get('calls')) - Number(counts.get('failed_calls'));
}

function wasNeverChanged(start: ServerStart, name: string): boolean {
  const { info } = start;
  const calls = (command: string) => callsOf(start, command);
  const setters = {
    replicaof: ['replicaof', 'slaveof', 'failover'],
    user: ['acl|setuser'],
    loadmodule: ['module|load'],
  };
  const commands = setters[name.split(' ')[0] as keyof typeof setters] ?? ['config|set'];
  const isCounted =
    calls('info') > 0 && (name === 'replicaof' || Number.parseInt(info('redis_version') ?? '', 10) >= 7);
  return isCounted && [...commands, 'config|resetstat'].every((command) => calls(command) === 0);
}

/** It has no file, and no command has made it a replica, so only an argument can have. */
export const isReplicaByArgument = (start: ServerStart): boolean =>
  start.info('config_file') === '' &&
  start.info('role') === 'slave' &&
  start.info('cluster_enabled') !== '1' &&
  wasNeverChanged(start, 'replicaof');

/** Each CONFIG SET so far has made another value differ from the files. */
function areSetsAccountedFor(start: ServerStart): boolean {
  const sets = callsOf(start, 'config|set');
  const settings = [...start.running.keys()].filter((name) => !isDeclaredOnce(name));
  return sets > 0 && sets <= settings.filter((name) => isExplained(start, name) === false).length;
}

/** The server has had this value since its start, and has added the line itself. So the line explains nothing. */
function isCopied(start: ServerStart, name: string): boolean {
  const [line, ...more] = linesFor(start, name);
  const value = comparable(name, start.running.get(name) ?? '');
  const isAdded = line?.place.file === start.file && (line.place.line ?? 0) > (start.generatedFrom ?? Infinity);
  // It also writes its folder, its users, and some defaults.
  const isAlwaysAdded = name === 'dir' || isDeclaredOnce(name) || value === defaultOf(start, name);
  return (
    isAdded &&
    more.every(({ place }) => place.file === start.file) &&
    !isAlwaysAdded &&
    callsOf(start, 'config|rewrite') > 0 &&
    (wasNeverChanged(start, name) || (name !== 'replicaof' && areSetsAccountedFor(start)))
  );
}

/** Values that a server gives itself: its role in a cluster, the smallest backlog, and 32 below its open files. */
function isOwnChoice({ info, running }: ServerStart, name: string): boolean {
  if (name === 'replicaof') return info('cluster_enabled') === '1' || running.get(name) === '';
  if (name === 'repl-backlog-size') return running.get(name) === '16384';
  return name === 'maxclients' && [256, 100].some((round) => (Number(running.get(name)) + 32) % round === 0);
}

/** A script or a variable may add options to a command. Scripts of images add modules. */
export const isWhole = ({ command, file }: ServerStart, name: string): boolean =>
  command.join(' ').includes(basename(file)) && !/\$|--include/.test(command.join(' ')) && !/^loadm/.test(name);

/** Whether an argument sets this. A server hides its arguments, so without its command this is deduced. */
export function fromArgument(start: ServerStart, name: string): 'yes' | 'maybe' | 'no' {
  if (optionsIn(start.command).has(mainName(name))) return 'yes';
  if (start.lines === null && isModuleOfImage(start.running.get(name) ?? '')) return 'maybe';
  if (isWhole(start, name) || isOwnChoice(start, name)) return 'no';
  if (isExplained(start, name) !== false) return !start.seemsBare && isCopied(start, name) ? 'maybe' : 'no';
  if (name !== 'dir' && start.isUnchanged && wasNeverChanged(start, name)) return start.seemsBare ? 'maybe' : 'yes';
  return start.seemsBare ? 'no' : 'maybe';
}

/**
 * Why the server might not start after CONFIG REWRITE, which copies all users and modules into its main file, and makes
 * `dir` absolute. `isArgument`: whether a name may come from an argument.
 */
export function whyNoRewrite(start: ServerStart, isArgument: (name: string) => boolean): string | null {
  const options = optionsIn(start.command);
  const twice = "CONFIG REWRITE would repeat it, and Redis wouldn't start";
  for (const line of start.lines ?? [])
    if (isDeclaredOnce(nameOf(line)) && line.place.file !== start.file)
      return `the included file ${line.place.file} has \`${nameOf(line)}\`: ${twice}`;
  const hidden = start.running.keys().find((name) => isDeclaredOnce(name) && isExplained(start, name) === false);
  if (start.isPartial && hidden) return `an included file that can't be read may have \`${hidden}\`: ${twice}`;
  for (const name of [...options.keys(), ...start.running.keys()].filter(isDeclaredOnce))
    if (options.has(name) || (linesFor(start, name).length === 0 && isArgument(name)))
      return `its start command ${options.has(name) ? 'has' : 'may have'} \`--${name}\`: ${twice}`;
  const folder = options.get('dir');
  if (folder === undefined ? !isArgument('dir') : /^([/$]|\.\/?$)/.test(folder)) return null;
  return "its start command may name a relative data folder, which Redis wouldn't find after CONFIG REWRITE";
}

/** A server overwrites its arguments with a title, but its unit and its container know them. */
export function commandOf(at: EndpointView): readonly string[] {
  const commands = [runningContainer(at)?.command, unitCommand(at), at.get('process')?.arguments];
  return commands.find((command) => command !== undefined && command.length > 0) ?? [];
}

/** As names with their paths. Built-in modules have no file. */
export const modulesIn = (modules: readonly { path: string | null }[] = []): [string, string][] =>
  modules.flatMap(({ path }) => (path && /[/.]/.test(path) ? [[`loadmodule ${basename(path)}`, path]] : []));

/** The role, as a file says it. */
export const replicaofIn = (info: ServerStart['info']): string =>
  info('master_host') === undefined ? '' : `${info('master_host')} ${info('master_port')}`;

/** What a diagnosis has seen of it. */
export function serverStartOf(at: EndpointView): ServerStart {
  const [own, users] = [ownFile(at), at.get('acl')?.users];
  const info = (field: string) => at.info(field);
  const named = users?.state === 'ok' && at.config('aclfile') === '' ? users.value : [];
  const includes = own?.directives.filter(({ name }) => name === 'include').length ?? 0;
  return {
    isPartial: includes > 0 && new Set(own?.directives.map(({ place }) => place.file)).size <= includes,
    file: own?.file ?? at.info('config_file') ?? '',
    lines: own?.directives ?? null,
    // The age of included files isn't recorded.
    isUnchanged: changedAfterStart(at, own?.modifiedAt ?? null, 50) === false && includes === 0,
    command: commandOf(at),
    seemsBare: at.get('configFile')?.isOnlyArgument === true,
    running: new Map([
      ...Object.entries(at.value('config')?.values ?? {}),
      ['replicaof', replicaofIn(info)],
      ...modulesIn(at.value('modules')),
      ...named.flatMap(({ name, enabled }) => (name === 'default' && enabled ? [] : [[`user ${name}`, ''] as const])),
    ]),
    info,
  };
}
