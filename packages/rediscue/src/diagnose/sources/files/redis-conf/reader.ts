import { basename, dirname, isAbsolute, join } from 'node:path/posix';
import { decodeText } from '../../../../common/files/text-file.ts';
import { isEveryAddress, isLoopback } from '../../../../common/network/own-machine.ts';
import type { ObjectOf } from '../../../../facts/index.ts';
import { makeProgram } from '../program.ts';
import type { Declarations, Files, Port, Program, Reader, ReadingProblem } from '../reading.ts';
import { parseAclFile } from './acl-file.ts';
import { type Directive, isRefused, type RedisConf } from './conf.ts';
import { readWholeConf } from './follow-includes.ts';
import { isAclName, isMeant, isServerConfig, variantOf } from './places.ts';
import { isRedisConf } from './read.ts';

/** Server configurations (`redis.conf`, `valkey.conf`, `sentinel.conf`) and ACL files of a project. */
export const redisConfReader: Reader = {
  id: 'redis-conf',
  detect: (path) => (isRedisConf(path) && isMeant(path)) || isAclName(path),
  read(paths, files) {
    const reading: Required<Pick<Declarations, 'programs' | 'objects'>> & Declarations = {
      programs: [],
      objects: [],
      problems: [],
    };
    const parsed = new Map<string, RedisConf | null>();
    const wholes = paths.flatMap((path) =>
      isRedisConf(path) && !isProgrammed(files.text(path)) ? (readWholeConf(path, files, parsed) ?? []) : [],
    );
    const servers = wholes.filter(({ conf }) => isServerConfig(conf));
    // A file that another one of the same kind includes is part of that one, and not a separate server.
    const includers = new Map<string, RedisConf[]>();
    for (const { conf } of servers)
      for (const file of conf.included) includers.set(file, [...(includers.get(file) ?? []), conf]);
    const isPart = (own: RedisConf) =>
      includers
        .get(own.file)
        ?.some((other) => other !== own && !(own.included.includes(other.file) && own.file < other.file));
    const roots = servers.filter(({ conf }) => !isPart(conf));
    /** ACL files, and whether a configuration names them. */
    const acls = new Map(paths.filter(isAclName).map((path) => [path, false]));
    for (const { conf } of roots) {
      const aclFile = aclFileOf(conf, files);
      if (aclFile !== null) acls.set(aclFile, true);
      reading.programs.push(programOf(conf));
      reading.objects.push(objectOf(conf, files));
      reading.problems.push(...problemsOf(conf));
    }
    for (const [path, isNamed] of acls) reading.objects.push(...aclObjects(path, isNamed, files));
    return reading;
  },
};

/** Only what keeps a part of the file from being read here; what a server refuses is for the causes to judge. */
const problemsOf = (conf: RedisConf): ReadingProblem[] =>
  conf.problems.filter((problem) => !isRefused(problem)).map(({ place, reason }) => ({ place, why: reason }));

/** Files that may start a server, or prepare what it reads. */
const starters = /\.(sh|bash|ya?ml|service|mk|tf)$|(^|\/)([^/]*Dockerfile[^/]*|Makefile|[^/]*entrypoint[^/]*)$/;

/** Whether something of the project fills in the file before a server reads it. */
function isFilledIn({ file }: RedisConf, files: Files): boolean {
  const name = basename(file);
  return files.paths.some((path) => {
    const text = starters.test(path) ? files.text(path) : null;
    if (text === null) return false;
    return (
      /\b(envsubst|gomplate|confd|dockerize|ytt|consul-template)\b/.test(text) ||
      (text.includes(name) && /\b(sed|perl|awk|eval|jinja2?|j2)\b/.test(text))
    );
  });
}

/** Its directives may be secrets, and stay here. */
const objectOf = (conf: RedisConf, files: Files): ObjectOf<'redis-conf'> => ({
  kind: 'redis-conf',
  name: conf.file,
  place: { file: conf.file, line: 1 },
  data: {
    sentinel: conf.sentinel,
    isFilledIn: conf.variables.length > 0 && isFilledIn(conf, files),
    problems: conf.problems.filter(isRefused).map(({ kind: _, ...line }) => line),
    variables: conf.variables,
  },
});

function programOf(conf: RedisConf): Program {
  const folder = dirname(conf.file);
  return makeProgram({
    name: conf.file,
    format: 'redis-conf',
    place: { file: conf.file, line: 1 },
    group: folder,
    variant: variantOf(conf.file),
    folder,
    ports: portsOf(conf),
  });
}

function portsOf(conf: RedisConf): Port[] {
  const last = (name: string): Directive | undefined =>
    conf.directives.findLast((directive) => directive.name === name);
  const address = addressOf(conf);
  const defaults = { port: conf.sentinel ? '26379' : '6379', 'tls-port': '0' };
  return (['port', 'tls-port'] as const).flatMap((name): Port[] => {
    const directive = last(name);
    const value = directive?.values[0] ?? defaults[name];
    const number = /^\d{1,5}$/.test(value) ? Number(value) : 0;
    return number === 0 || number > 65_535
      ? []
      : [{ inside: number, outside: number, address, place: directive?.place ?? { file: conf.file, line: 1 } }];
  });
}

/**
 * One address when the server listens on loopback alone, or on one interface; null when it is reached on all or
 * several.
 */
function addressOf(conf: RedisConf): string | null {
  const addresses = (conf.directives.findLast(({ name }) => name === 'bind')?.values ?? [])
    .flatMap((value) => value.split(/\s+/))
    .map((value) => value.replace(/^-/, ''));
  if (addresses.length === 0 || addresses.some(isEveryAddress)) return null;
  const beyond = addresses.filter((each) => !isLoopback(each));
  if (beyond.length === 0) return addresses[0] ?? null;
  return addresses.length === 1 ? (addresses[0] ?? null) : null;
}

/** A template of Terraform, Jinja or Go with conditions and loops, which no server is started with. */
const isProgrammed = (text: string | null): boolean =>
  text !== null &&
  /%\{~?\s*(?:if|for|else|endif|endfor)\b|\{%-?\s*(?:if|for|set|else|endif|endfor)\b|\{\{-?\s*[.$\w]/.test(text);

function aclFileOf(conf: RedisConf, files: Files): string | null {
  const path = conf.setting('aclfile');
  if (!path) return null;
  const folder = dirname(conf.file);
  const candidates = isAbsolute(path) ? [join(folder, basename(path))] : [join(folder, path), join('.', path)];
  return candidates.find((candidate) => !candidate.startsWith('..') && files.kind(candidate) === 'file') ?? null;
}

function aclObjects(path: string, isNamed: boolean, files: Files): ObjectOf<'acl-file'>[] {
  const bytes = files.bytes(path);
  if (bytes === null) return [];
  const lines = decodeText(bytes)
    .split('\n')
    .map((line) => line.trim());
  const users = new Set(lines.flatMap((line) => /^user +([^ ]+)/.exec(line)?.[1] ?? []));
  const others = lines.filter((line) => line !== '' && !/^(?:#|user +[^ ])/.test(line));
  // Squid's and Varnish's lists have the same ending.
  if (!isNamed && (users.size === 0 || others.length > users.size)) return [];
  const problems = isNamed ? parseAclFile(path, bytes) : [];
  return [{ kind: 'acl-file', name: path, place: { file: path, line: 1 }, data: { problems } }];
}
