import { basename, resolve } from 'node:path';
import { bytesOf } from '../../common/files/bytes-of.ts';
import { isRoot } from '../../common/os/root.ts';
import { serverProgramOf } from '../../common/redis/server-images.ts';
import { quoted } from '../../common/text/quoted.ts';
import { answeringService, atRestart } from '../../diagnose/judge/causes/config/next-starts.ts';
import { ownFile } from '../../diagnose/judge/causes/config/own-file.ts';
import { mainName } from '../../diagnose/judge/causes/config/server-start.ts';
import { recreating } from '../../diagnose/judge/causes/fixes/new-container.ts';
import { ownUnit } from '../../diagnose/judge/causes/fixes/runners/index.ts';
import { whyNotRewritten } from '../../diagnose/judge/causes/fixes/saving-way.ts';
import { canRewrite, isRendered } from '../../diagnose/judge/causes/fixes/server.ts';
import { isWatched, runningContainer } from '../../diagnose/judge/causes/live/index.ts';
import { placeIn } from '../../diagnose/judge/causes/live/unit.ts';
import type { EndpointView } from '../../diagnose/judge/causes/view.ts';
import { type CommandSyntax, readRole, serviceSyntax, unitSyntax, withRole } from '../files/role-option.ts';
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
      recreate: string;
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
  const declared = container ? findService(at, container.name, project) : findUnit(at);
  if (declared === undefined || !isWritable(declared.file) || roleFileOf(at, project)) return undefined;
  const [text, syntax] = [bytesOf(declared.file)?.toString('latin1') ?? '', syntaxOf(declared)];
  const lines = container?.start?.lines ?? ownFile(at)?.directives;
  const mayBeInConf =
    at.info('config_file') !== '' && (lines?.some(({ name }) => mainName(name) === 'replicaof') ?? true);
  const canSave = canSaveRole(at, project);
  const hasOption = readRole(text, syntax) !== '' || (declared.by === 'service' && declared.containerRole !== '');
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

function findService(at: EndpointView, container: string, project: string): Declared | undefined {
  const service = answeringService(at);
  const lasting = service && inOptions(service, 'replicaof', project);
  if (!service || lasting?.by !== 'command') return undefined;
  const { by: _, file, ...options } = lasting;
  const text = bytesOf(resolve(project, file))?.toString('latin1') ?? '';
  if (isInherited(text, serviceSyntax(options, ''), service.name)) return undefined;
  const atStart = atRestart(at)('replicaof');
  return {
    by: 'service',
    file: resolve(project, file),
    options,
    program: serverProgramOf(service.image?.value ?? ''),
    containerRole: atStart?.from === 'option' ? atStart.value : '',
    // After a failover, its address may no longer be one that the servers name.
    recreate: recreating(at, true, [container]).argv.map(quoted).join(' '),
  };
}

/** Through an anchor or `extends`, another service may get the same role. */
function isInherited(text: string, syntax: CommandSyntax, service: string): boolean {
  const name = `["']?${service}["']?`;
  const part = text.slice(...(syntax.findPart(text) ?? [0, 0]));
  return (
    new RegExp(String.raw`${name}:\s+&|\b(extends|service):\s+${name}(?![\w-])`).test(text) ||
    /\b(command|environment):\s+&/.test(part)
  );
}
