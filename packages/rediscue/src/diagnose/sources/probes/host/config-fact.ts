import { existsSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { formulaOfConf } from '../../../../common/os/homebrew.ts';
import type { ConfigFileFact } from '../../../../facts/index.ts';
import type { Credentials } from '../../../../redis/target/index.ts';
import {
  type RedisConf,
  readAclFile,
  rulesInAclFile,
  rulesInConf,
  shownDirectives,
  takesPassword,
} from '../../files/redis-conf/index.ts';
import { type Identity, may } from './access.ts';
import type { CandidateConf } from './find-conf.ts';
import { installedFormula } from './installed-formula.ts';
import { mountOf, mountsOf, realPathIn } from './mounts.ts';
import { isOnlyArgument } from './running-conf.ts';

export interface ConfigContext {
  /** The user that runs the server; null when unknown. */
  identity: Identity | null;
  /** The process whose mounts apply. */
  pid: number | null;
  /** When the running process started. It has accepted every file that is older. */
  startedAtMs: number | null;
  /** The password that the application sends. */
  credentials: Credentials;
  /** Path prefix for a process with its own root; empty for ours. */
  root: string;
}

/** Compares the password that the application sends with the one in the server's file. Neither leaves this function. */
async function declaredPassword(
  conf: RedisConf,
  aclFile: string | null,
  { username, password }: Credentials,
): Promise<ConfigFileFact['declaredPassword']> {
  if (password === null || conf.sentinel || conf.unreadable !== null) return null;
  const user = username ?? 'default';
  const found = aclFile === null ? rulesInConf(conf, user) : await rulesInAclFile(aclFile, user);
  const takes = found && takesPassword(found.rules, password);
  if (!found || takes === null) return null;
  const changedAt = await stat(found.place.file).then(
    ({ mtime }) => mtime.toISOString(),
    () => null,
  );
  return { is: takes ? 'same' : 'other', place: found.place, changedAt };
}

/** A configuration file as a fact: its directives without secrets, whether it can be rewritten, and its errors. */
export async function configFact({ conf, foundBy }: CandidateConf, context: ConfigContext): Promise<ConfigFileFact> {
  const inner = (file: string) =>
    context.root !== '' && file.startsWith(context.root) ? file.slice(context.root.length) : file;
  const shown = inner(conf.file);
  const mounts = mountsOf(context.pid ?? 'self');
  const real = await realPathIn(context.root, shown);
  const mount = mounts && mountOf(mounts, real);
  const aclFile = aclFileOf(conf, context.root);
  const password = await declaredPassword(conf, aclFile, context.credentials);
  const wasRead =
    context.startedAtMs !== null && conf.modifiedAt !== null && Date.parse(conf.modifiedAt) < context.startedAtMs;
  return {
    file: shown,
    foundBy,
    readable: conf.unreadable === null,
    writable: await isWritable(conf.file, mount?.readOnly ?? null, context.identity),
    singleFileMount: mount !== null && mount.point === real,
    modifiedAt: conf.modifiedAt,
    ...(context.pid !== null && isOnlyArgument(shown, context.pid) && { isOnlyArgument: true as const }),
    ...(foundBy === 'project' && needsOwnFolder(conf) && { needsOwnFolder: true as const }),
    ...(formulaOfConf(conf.file) && { formula: (await installedFormula(conf.file))?.name ?? null }),
    directives: shownDirectives(conf).map((directive) => ({
      ...directive,
      place: { ...directive.place, file: inner(directive.place.file) },
    })),
    sentinel: conf.sentinel,
    // A running server has accepted what it read. If we see an error there, our list of directives is outdated.
    problems: wasRead
      ? []
      : [...conf.problems, ...(await aclProblems(conf, aclFile))].map(({ place, reason, correction, ...problem }) => ({
          place: { ...place, file: inner(place.file) },
          reason,
          ...('kind' in problem &&
            (problem.kind === 'our-limit' || problem.unknownWord === 'valkey') && { isOurLimit: true as const }),
          ...(problem.endsInComment && { endsInComment: true as const }),
          ...(correction && { correction }),
        })),
    declaredPassword: password && { ...password, place: { ...password.place, file: inner(password.place.file) } },
  };
}

function needsOwnFolder(conf: RedisConf): boolean {
  const folder = conf.setting('dir') ?? '.';
  return !existsSync(folder) && existsSync(resolve(dirname(conf.file), folder));
}

/** Path of the ACL file that it names; null without one, or when the name is an unresolved variable. */
function aclFileOf(conf: RedisConf, root: string): string | null {
  const value = conf.setting('aclfile');
  return !value || value.includes('${') ? null : root + resolve(conf.setting('dir') ?? dirname(conf.file), value);
}

/** Errors in the ACL file that prevent the server from starting. A file that only we cannot read is not an error. */
async function aclProblems(conf: RedisConf, file: string | null): Promise<ConfigFileFact['problems']> {
  const named = conf.directives.findLast(({ name }) => name === 'aclfile');
  if (!named || file === null) return [];
  const acl = await readAclFile(file);
  if (acl.unreadable === 'ENOENT')
    return [{ place: named.place, reason: `the ACL file \`${named.values[0]}\` does not exist` }];
  return acl.unreadable === null ? acl.problems : [];
}

/** CONFIG REWRITE creates a new file and renames it, so the folder must be writable too. */
async function isWritable(file: string, readOnly: boolean | null, identity: Identity | null): Promise<boolean | null> {
  if (readOnly) return false;
  if (!identity) return null;
  try {
    const [own, folder] = await Promise.all([stat(file), stat(dirname(file))]);
    return may(own, identity, 'write') && may(folder, identity, 'write') && may(folder, identity, 'enter');
  } catch {
    return null;
  }
}
