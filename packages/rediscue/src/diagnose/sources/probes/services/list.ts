import { basename } from 'node:path';
import { argumentsOf, linkOf, processIds, procPath, readProc, statOf, statusOf } from '../../../../common/os/proc.ts';
import type { FilePlace } from '../../../../facts/index.ts';
import type { Files, VariableLayer } from '../../files/reading.ts';
import { Renderer } from '../../files/renderer.ts';
import { programOf } from '../../files/systemd/program.ts';
import { readUnits } from '../../files/systemd/units.ts';
import type { Identity } from '../host/access.ts';
import { identityNamed } from '../host/obstacle.ts';
import { mayUseRedis, serviceAround } from '../host/service-processes.ts';
import { isRediscue, isTool } from '../running/programs.ts';
import { askSystemd } from '../systemd/units.ts';
import type { LocalFiles } from './local-files.ts';

interface ServiceProcess {
  pid: number;
  words: string[];
  /** Null: this user may not see it. */
  folder: string | null;
  identity: Identity | null;
  /** Null: they can't be seen, or it has overwritten them with its title. */
  variables: string[] | null;
  startedAtMs: number | null;
}

/** A service of systemd that runs, or has failed. It holds secrets. */
export interface Service {
  name: string;
  pids: number[];
  /** One of each kind: workers are alike. */
  processes: ServiceProcess[];
  /** What its unit says. */
  command: readonly string[];
  commandAt: FilePlace | null;
  layers: VariableLayer[];
  folder: string | null;
  user: Identity | null;
  /** Its unit may keep it from the network, or from sockets. */
  isConfined: { tcp: boolean; socket: boolean };
}

const unitFolders = ['/etc', '/run', '/usr/local/lib', '/usr/lib', '/lib'].map((each) => `${each}/systemd/system`);
const maxProcesses = 24;

/** All that may be an app, whatever their programs are. */
export async function listServices(files: LocalFiles, signal: AbortSignal): Promise<Service[]> {
  const asked = askSystemd(
    ['systemctl', 'list-units', '--type=service', '--state=failed,activating', '--plain', '--no-legend'],
    signal,
  );
  // One in a restart loop may start or exit while systemd is asked.
  const before = processIds().map(serviceAround);
  const failed = (await asked).stdout.match(/^\S+\.service/gm) ?? [];
  const running = Map.groupBy(processIds(), serviceAround);
  const services: Service[] = [];
  for (const name of new Set([...running.keys(), ...before, ...failed])) {
    if (name === undefined || !mayUseRedis(name) || !(await files.mayGoOn())) continue;
    const service = serviceNamed(name, running.get(name) ?? [], files);
    if (service) services.push(service);
  }
  return services.toSorted((a, b) => (a.name < b.name ? -1 : 1));
}

function serviceNamed(name: string, pids: number[], files: LocalFiles): Service | null {
  const network = linkOf(procPath('self', 'ns/net'));
  const kinds = new Map(pids.toReversed().map((pid) => [argumentsOf(pid).join(' '), pid]));
  const chosen = [...kinds.values()].toSorted((a, b) => a - b).slice(0, maxProcesses);
  // The addresses of another network mean something else.
  const here = chosen.filter((pid) => (linkOf(procPath(pid, 'ns/net')) ?? network) === network);
  const processes = here.map(processOf);
  const unit = unitOf(name, files);
  if (pids.length > 0 && here.length === 0) return null;
  // Just after its start, a process is still systemd's, and one that exits has no arguments.
  if (![[...unit.command], ...processes.map(({ words }) => words)].some(mayBeProgram)) return null;
  return { name, pids, processes, ...unit };
}

function mayBeProgram(words: string[]): boolean {
  const process = { pid: 0, parent: 0, uid: null, startedAtMs: null, isElsewhere: false };
  const each = { ...process, words, executable: words[0] ?? '' };
  // A script may start the app, and have failed.
  const isScript = /^(?:ba|da)?sh$/.test(basename(each.executable));
  return words.length > 0 && !isRediscue(each) && (isScript || !isTool(each));
}

function processOf(pid: number): ServiceProcess {
  const status = statusOf(pid);
  const identity = status?.uid == null ? null : { ...status, uid: status.uid };
  const all = readProc(procPath(pid, 'environ'))?.split('\0') ?? [];
  const variables = all.some((each) => /^(?:INVOCATION_ID|PATH)=/.test(each)) ? all : null;
  const [folder, startedAtMs = null] = [linkOf(procPath(pid, 'cwd')), statOf(pid)?.startedAtMs];
  return { pid, words: argumentsOf(pid), folder, identity, variables, startedAtMs };
}

function unitOf(name: string, local: LocalFiles): Omit<Service, 'name' | 'pids' | 'processes'> {
  const [, instance = ''] = /@(.+)\.service$/.exec(name) ?? [];
  const names = [...new Set([name, name.replace(`@${instance}.`, '@.')])];
  const own = names
    .flatMap((each) => unitFolders.map((folder) => `${folder}/${each}`))
    .find((path) => local.find(path));
  const dropIns = names.flatMap((each) => {
    const folder = local.find(`/etc/systemd/system/${each}.d`);
    return folder ? local.list(folder, 100).map((entry) => `${folder.path}/${entry.name}`) : [];
  });
  const files: Files = {
    paths: [],
    name: '',
    root: '/',
    environment: {},
    renderer: new Renderer({}),
    bytes: () => null,
    text: (path) => local.text(local.find(path)).replace(/%[iI]/g, instance || '$&') || null,
    kind: (path) => (local.find(path)?.stats.isFile() ? 'file' : null),
  };
  const { units } = readUnits([own ?? [], dropIns.filter((path) => path.endsWith('.conf'))].flat(), files);
  const unit = units.findLast((each) => `${each.name}.service` === name) ?? units[0];
  const program = unit && programOf(unit, files, []);
  const textOf = (name: string) =>
    unit?.entries.flatMap(({ key, value }) => (key === name ? value : [])).join(' ') ?? '';
  const folder = unit?.entries.findLast(({ key }) => key === 'WorkingDirectory')?.value.replace(/^-/, '');
  const families = textOf('RestrictAddressFamilies');
  const lacks = (family: string) => families !== '' && families.includes(family) === families.startsWith('~');
  const isDenied = textOf('IPAddressDeny') !== '' && !/localhost|127\./.test(textOf('IPAddressAllow'));
  return {
    isConfined: { tcp: lacks('AF_INET') || isDenied, socket: lacks('AF_UNIX') },
    command: program?.command?.value ?? [],
    commandAt: program?.command?.place ?? null,
    layers: program?.layers ?? [],
    folder: folder?.startsWith('/') ? folder : null,
    user: identityNamed(program?.user?.value ?? 'root'),
  };
}

/** `php8.2-fpm` for `php8.2-fpm.service`, and `mail` and `in` for `mail@in.service`. Also those of its programs. */
export function namesOf({ name, command }: Service): string[] {
  const program = basename(command[0] ?? '');
  const isRuntime = /^(?:node|python|ruby|perl|php|java|dotnet|bundle|env|(?:ba|da)?sh)[\d.]*$/.test(program);
  return [...new Set([...name.replace(/\.service$/, '').split('@'), isRuntime ? '' : program])].filter(Boolean);
}

export const isWebServer = ({ name }: Service): boolean =>
  /^(?:nginx|openresty|apache2|httpd|caddy|lighttpd|lsws)[.@]/.test(name);

/** It runs the PHP code of a web server's sites. */
export const isFastCgi = ({ name }: Service): boolean => /php.*-(?:fpm|cgi)/.test(name);
