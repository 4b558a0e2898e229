import { basename, resolve } from 'node:path';
import { bytesOf } from '../../common/files/bytes-of.ts';
import { isRoot } from '../../common/os/root.ts';
import { serverProgramOf } from '../../common/redis/server-images.ts';
import { shellLine } from '../../diagnose/judge/actions/shell.ts';
import { answeringService, atRestart } from '../../diagnose/judge/causes/config/next-starts.ts';
import { ownFile } from '../../diagnose/judge/causes/config/own-file.ts';
import { mainName, optionsIn } from '../../diagnose/judge/causes/config/server-start.ts';
import { recreating } from '../../diagnose/judge/causes/fixes/new-container.ts';
import { ownUnit } from '../../diagnose/judge/causes/fixes/runners/index.ts';
import { whyNotRewritten } from '../../diagnose/judge/causes/fixes/saving-way.ts';
import { canRewrite, isRendered } from '../../diagnose/judge/causes/fixes/server.ts';
import { unreadService } from '../../diagnose/judge/causes/fixes/unread-service.ts';
import type { Container } from '../../diagnose/judge/causes/live/containers.ts';
import { isWatched, runningContainer } from '../../diagnose/judge/causes/live/index.ts';
import { placeIn } from '../../diagnose/judge/causes/live/unit.ts';
import type { EndpointView } from '../../diagnose/judge/causes/view.ts';
import {
  type CommandSyntax,
  mayHideOptions,
  readRole,
  serviceSyntax,
  unitSyntax,
  withRole,
} from '../files/role-option.ts';
import type { ServiceOptions } from '../files/yaml-directives.ts';
import { isWritable } from './edit-lines.ts';
import { inOptions, isEditedByLine } from './lasting.ts';
import { roleFileOf } from './mounted-role.ts';
import { filesOf, otherReaders } from './readers.ts';

/** Where a server's start command is declared. */
type Declared = { file: string } & (
  | { by: 'unit'; isUser: boolean }
  | {
      by: 'service';
      options: ServiceOptions;
      program: string;
      /** Its container keeps this role, whatever the file says, until the command `recreate` replaces it. */
      containerRole: string;
      recreate: { primary: string; replica: string };
    }
);

/** `mayBeInConf`: its redis.conf may have `replicaof`, too. */
export type RoleCommand = Declared & { mayBeInConf: boolean };

export const syntaxOf = (declared: Declared): CommandSyntax =>
  declared.by === 'unit' ? unitSyntax : serviceSyntax(declared.options, declared.program);

/** The command that has to get a server's next role: it has `--replicaof`, or no redis.conf can keep a role. */
export function findRoleCommand(at: EndpointView, project: string): RoleCommand | undefined {
  // Sentinels and clusters change roles by themselves, and an option would undo that.
  if (!at.info('run_id') || isWatched(at) || at.info('cluster_enabled') === '1' || isRendered(at)) return undefined;
  const container = runningContainer(at);
  const declared = container ? findService(at, container, project) : findUnit(at);
  if (declared === undefined || !isWritable(declared.file) || roleFileOf(at, project)) return undefined;
  const [text, syntax] = [readText(declared.file), syntaxOf(declared)];
  const lines = container?.start?.lines ?? ownFile(at)?.directives;
  const mayBeInConf =
    at.info('config_file') !== '' && (lines?.some(({ name }) => mainName(name) === 'replicaof') ?? true);
  const canSave = canSaveRole(at, project);
  const isInContainer =
    declared.by === 'service' && declared.containerRole !== '' && !mayHideOptions(syntax.readCommand(text));
  const hasOption = readRole(text, syntax) !== '' || isInContainer;
  // A replica without the option may get its role from a place that we don't see.
  const isNeeded = hasOption ? canSave || !mayBeInConf : !canSave && at.info('role') === 'master';
  const canEdit = ['', 'primary 6379'].every((role) => withRole(text, syntax, role) !== null);
  return isNeeded && canEdit ? { ...declared, mayBeInConf } : undefined;
}

function canSaveRole(at: EndpointView, project: string): boolean {
  const [file] = filesOf(at);
  if (at.info('config_file') === '' || (file && otherReaders(at, file, [at], project).length > 0)) return false;
  return isEditedByLine(at) || (canRewrite(at) !== false && whyNotRewritten(at) === null);
}

function findUnit(at: EndpointView): Declared | undefined {
  const unit = ownUnit(at);
  if (!unit || !(unit.isUser || isRoot())) return undefined;
  const { file } = placeIn(unit, 'ExecStart');
  // An upgrade replaces a package's files, a reboot those in /run, and other units read a template or a common drop-in.
  const isOwn = basename(file) === unit.name || file.includes(`/${unit.name}.d/`);
  return isOwn && !/^\/(usr\/lib|lib|run)\//.test(file) ? { by: 'unit', file, isUser: unit.isUser } : undefined;
}

function findService(at: EndpointView, container: Container, project: string): Declared | undefined {
  const place = findInProject(at, project) ?? findByLabels(at, container);
  if (place === undefined || isInherited(readText(place.file), place.options)) return undefined;
  const atStart = atRestart(at)('replicaof');
  // After a failover, its address may no longer be one that the servers name.
  const recreate = shellLine(recreating(at, true, [container.name])) ?? '';
  // With a typed URL, the runbook can only take the option away. A replica has no keys of its own to lose.
  const up = unreadService(at, container)?.up;
  return {
    by: 'service',
    ...place,
    program: serverProgramOf(container.image),
    containerRole: atStart?.from === 'option' ? atStart.value : '',
    recreate: { primary: recreate, replica: (up && shellLine(up)) || recreate },
  };
}

type ServicePlace = { file: string; options: ServiceOptions };

function findInProject(at: EndpointView, project: string): ServicePlace | undefined {
  const service = answeringService(at);
  const lasting = service && inOptions(service, 'replicaof', project);
  if (lasting?.by !== 'command') return undefined;
  const { by: _, file, ...options } = lasting;
  return { file: resolve(project, file), options };
}

/** With a typed URL, no compose file is read. Of those that the container names, the last with a command counts. */
function findByLabels(at: EndpointView, container: Container): ServicePlace | undefined {
  const unread = unreadService(at, container);
  if (!unread?.folder) return undefined;
  const { folder, name: service } = unread;
  const syntax = serviceSyntax({ service, program: null }, '');
  const files = (container.createdFrom?.files ?? []).map((file) => resolve(folder, file));
  const declaring = files.findLast((file) => syntax.readCommand(readText(file)).length > 0);
  // A new command must not replace one that the service inherits.
  const program = container.command.join(' ').includes('--') ? null : serverProgramOf(container.image);
  const file = declaring ?? (container.start?.isPlain && at.info('config_file') === '' ? files[0] : undefined);
  return file === undefined ? undefined : { file, options: { service, program } };
}

/** The compose file that a container names no longer makes it a replica. */
export function isDeclaredAsPrimary(at: EndpointView, container: Container): boolean {
  const place = findByLabels(at, container);
  if (place === undefined || !optionsIn(container.command).has('replicaof')) return false;
  const [text, syntax] = [readText(place.file), serviceSyntax(place.options, '')];
  return readRole(text, syntax) === '' && !mayHideOptions(syntax.readCommand(text));
}

const readText = (file: string): string => bytesOf(file)?.toString('latin1') ?? '';

/** Through an anchor or `extends`, another service may get the same role. */
function isInherited(text: string, options: ServiceOptions): boolean {
  const name = `["']?${options.service}["']?`;
  const part = text.slice(...(serviceSyntax(options, '').findPart(text) ?? [0, 0]));
  return (
    new RegExp(String.raw`${name}:\s+&|\b(extends|service):\s+${name}(?![\w-])`).test(text) ||
    /\b(command|environment):\s+&/.test(part)
  );
}
