import { basename, normalize } from 'node:path/posix';
import { placeholderIn, variableIn } from '../../../../common/secrets/placeholder.ts';
import type { ConsumerFact, FilePlace, ProgramFact } from '../../../../facts/index.ts';
import type { Credentials } from '../../../../redis/target/index.ts';
import type { ConfigMap, Files, Program } from '../reading.ts';
import { readWholeConf } from '../redis-conf/follow-includes.ts';
import {
  isSwitchedOn,
  missingRights,
  parseRedisConf,
  type RedisConf,
  rulesInAcl,
  rulesInConf,
  shownDirectives,
  takesPassword,
  type UserRules,
} from '../redis-conf/index.ts';
import { beyondFile, serverCommand } from '../redis-conf/server-arguments.ts';

/** The settings of a declared server, as far as files show: its mounted configuration, overridden by its command. */
export interface ServerSettings {
  conf: RedisConf;
  shown: NonNullable<ProgramFact['server']>['settings'];
  /** The file with its users; null where it has none, or where that isn't here. */
  acl: { file: string; text: string } | null;
  /** Everything that it reads could be had. */
  isComplete: boolean;
}

/**
 * Reads the configuration of a declared server where it is mounted from the project or a ConfigMap, and applies its
 * command on top.
 */
export function serverSettings(program: Program, files: Files, configMaps: readonly ConfigMap[] = []): ServerSettings {
  const command = serverCommand(program, (path) => {
    const source = sourceOf(program, path);
    return source !== null && files.text(normalize(source)) !== null;
  });
  const conf = parseRedisConf(program.place.file, '');
  let isComplete = command.isComplete;
  const inside = command.file ?? command.overrides?.file;
  const named = inside === undefined ? null : sourceOf(program, inside);
  const file = program.format === 'redis-conf' ? program.place.file : named;
  const mapped =
    program.format === 'kubernetes' && command.file !== null ? ofConfigMap(program, command.file, configMaps) : null;
  const whole = mapped !== null || file === null ? null : readWholeConf(normalize(file), files, new Map());
  if (mapped !== null) {
    conf.directives.push(...mapped.directives);
    conf.problems.push(...mapped.problems);
    conf.variables.push(...mapped.variables);
    isComplete &&= mapped.lines('include').length === 0;
  } else if (whole === null) isComplete &&= command.file === null && program.format !== 'redis-conf';
  else {
    conf.directives.push(...whole.conf.directives);
    conf.problems.push(...whole.conf.problems);
    conf.variables.push(...whole.conf.variables);
    isComplete &&= whole.outside.length === 0;
  }
  conf.directives.push(...beyondFile(command, conf.directives));
  const users = conf.setting('aclfile');
  const aclFile = users === undefined ? null : sourceOf(program, users);
  const text = aclFile === null ? null : files.text(normalize(aclFile));
  return {
    conf,
    shown: shownDirectives(conf),
    acl: aclFile === null || text === null || isTemplate(text) ? null : { file: normalize(aclFile), text },
    isComplete,
  };
}

/** The configuration at a path inside a pod, where a key of a ConfigMap is mounted or copied there. */
function ofConfigMap(program: Program, path: string, configMaps: readonly ConfigMap[]): RedisConf | null {
  const covering = program.mounts.filter(
    ({ kind, target }) => kind === 'config' && (target === path || path.startsWith(`${target.replace(/\/$/, '')}/`)),
  );
  const { copiedConf } = program;
  const names = copiedConf ? [copiedConf.configMap] : covering.map(({ source }) => source);
  const [map, ...others] = configMaps.filter(
    ({ name, variant }) => variant === program.variant && names.includes(name),
  );
  const found =
    others.length > 0 ? undefined : map?.texts.find(({ key }) => key === (copiedConf?.key ?? basename(path)));
  if (!found) return null;
  const { place, text, isLineByLine } = found;
  const conf = parseRedisConf(place.file, text);
  const placed = (line = 1): FilePlace =>
    isLineByLine ? { file: place.file, line: (place.line ?? 1) + line - 1 } : place;
  for (const each of [...conf.directives, ...conf.problems, ...conf.variables]) each.place = placed(each.place.line);
  return conf;
}

/** The project's file that is mounted at a path of the container. */
function sourceOf(program: Program, path: string): string | null {
  for (const { source, target } of program.mounts) {
    if (source === null) continue;
    if (target === path) return source;
    if (path.startsWith(`${target.replace(/\/$/, '')}/`))
      return `${source}${path.slice(target.replace(/\/$/, '').length)}`;
  }
  return program.runs === 'host' && program.folder !== null && !path.startsWith('/')
    ? `${program.folder}/${path}`
    : null;
}

/** Something fills it in before the server reads it. */
const isTemplate = (text: string): boolean =>
  text.split(/[\s>]+/).some((word) => variableIn(word) !== null || placeholderIn(word) !== null);

/** The rules of a user. An ACL file beats the configuration. */
const rulesOf = ({ conf, acl }: ServerSettings, user: string): UserRules | null => {
  if (conf.setting('aclfile') === undefined) return rulesInConf(conf, user);
  return acl && rulesInAcl(acl, user);
};

type Login = Pick<NonNullable<ConsumerFact['server']>, 'password' | 'overruledBy' | 'lacks'>;

/** How an application's login fares with what the files give the server; null where that cannot be known. */
export function compareLogin(
  server: ServerSettings,
  { username, password }: Pick<Credentials, 'username' | 'password'>,
): Login {
  const { conf, acl, isComplete } = server;
  const unknown = { password: null };
  const user = username ?? 'default';
  const found = rulesOf(server, user);
  if (found === null) {
    if (acl !== null && user !== 'default')
      return { password: null, lacks: { user, rights: [], place: { file: acl.file } } };
    const isOpen =
      isComplete && user === 'default' && conf.lines('user').length === 0 && conf.setting('aclfile') === undefined;
    return isOpen && password ? { password: 'server-has-none' } : unknown;
  }
  const takes = takesPassword(found.rules, password ?? '');
  if (!isSwitchedOn(found.rules)) return unknown;
  const rights = found.place.file === acl?.file || conf.lines('user').length > 0 ? missingRights(found.rules) : [];
  const resets = found.rules.filter((rule) => /^(?:reset(?:keys|channels)?|-@all|nocommands)$/i.test(rule));
  const lacks = rights.length > 0 ? { lacks: { user, rights, place: found.place, resets } } : {};
  if (takes === null) return { ...unknown, ...lacks };
  if (!password) return { password: 'none-given' };
  if (takes) return { password: 'same', ...lacks };
  const isOverruled =
    user === 'default' && acl === null && conf.lines('user').length > 0 && conf.setting('requirepass') === password;
  return { password: 'other', ...(isOverruled && { overruledBy: found.place }) };
}
