import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { unescape as decoded } from 'node:querystring';
import { isLoopback } from '../common/own-machine.ts';
import { marks } from '../common/secrets/random-looking.ts';
import { decodeText } from '../common/text-file.ts';
import { configName } from '../config/load.ts';
import { isForeign, isTemplateName } from '../diagnose/files/path-kinds.ts';
import { cachedConfigFile } from '../diagnose/files/php/cached-config.ts';
import { comparable, type Target } from '../redis/target/index.ts';
import { runErrors } from './errors.ts';
import { type Group, type MarkedProject, type Occurrence, ownersIn } from './password-owners.ts';

/** A part of its own: most commands that can change a password never do, and all readers take long to load. */
const projectPart = () => import('../diagnose/project.ts');

/** Null: no password. `old`: what the application has now. `next`: what it gets. */
export interface PasswordChange {
  user: string;
  old: string | null;
  next: string | null;
}

export interface ChangedFile {
  file: string;
  /** The lines that change, counted from 1. */
  lines: number[];
  before: Buffer;
  after: Buffer;
}

/** Lines of a file, counted from 1. */
type Place = { file: string; lines: number[] };

/**
 * The project's files with other passwords for this Redis, and the `others` that have the same text for something else
 * and stay. Nothing is written. Throws `run/not-possible` if one line is for both.
 */
export async function filesWith(
  changes: readonly PasswordChange[],
  project: string,
  group: Group,
): Promise<{ files: ChangedFile[]; others: Place[] }> {
  const { target } = group;
  const { filesIn, readersFor } = await projectPart();
  const found = filesIn(project);
  const readers = await readersFor(found.paths);
  const isOwn = (path: string) =>
    !isTemplateName(basename(path)) &&
    !isForeign(path) &&
    (path === configName || secretFile.test(path) || readers.some((reader) => reader.detect(path)));
  // Larger files, and links out of the project, have no text.
  const drafts = found.paths
    .filter((path) => isOwn(path) && found.text(path) !== null)
    .map((file): Draft => {
      // Each byte is a character: what doesn't change stays as it is, whatever the encoding.
      const before = readFileSync(join(project, file));
      const lines = before.toString('latin1').split('\n');
      const sources = target.fact.sources.flatMap((source) =>
        source.place?.file === file ? [{ ...source, line: lineOf(source, lines) }] : [],
      );
      return { file, before, lines, sourcesAt: (index) => sources.filter(({ line }) => line === index + 1) };
    });
  let left: Occurrence[] = [];
  for (const { user, old, next } of changes)
    if (old && next !== null) {
      const { own, others } = await replaceOwn(drafts, { user, old, next }, project, group);
      // Two users may have the same password.
      left = [
        ...left.filter((one) => !own.some(({ file, line }) => file === one.file && line === one.line)),
        ...others,
      ];
    } else
      for (const draft of drafts)
        draft.lines = draft.lines.map((line, index) =>
          addedOrRemoved(line, { user, old, next }, draft.sourcesAt(index), target, draft),
        );
  const files = drafts.flatMap(({ file, before, lines: after }) => {
    const lines = before
      .toString('latin1')
      .split('\n')
      .flatMap((line, index) => (line === after[index] ? [] : [index + 1]));
    return lines.length === 0 ? [] : [{ file, lines, before, after: Buffer.from(after.join('\n'), 'latin1') }];
  });
  const others = [...Map.groupBy(left, ({ file }) => file)].map(([file, some]) => ({
    file,
    lines: [...new Set(some.map(({ line }) => line))],
  }));
  return { files, others };
}

/** A sentence without its full stop. */
export function othersText(others: readonly Place[]): string {
  const places = others.map(({ file, lines }) => `${file}, line ${lines.join(', ')}`).join('; ');
  return `The old password is also in ${places}. Nothing shows that it is for this login there, so it stays`;
}

/** A file while its lines are being changed. */
interface Draft {
  file: string;
  before: Buffer;
  lines: string[];
  /** What the target takes from a line. */
  sourcesAt(index: number): Sources;
}

/**
 * Replaces a password where it leads to this group. Each occurrence gets a marker of its own, and the project is read
 * with them: that shows which server gets which one, through all variables and files.
 */
async function replaceOwn(
  drafts: readonly Draft[],
  { user, old, next }: { user: string; old: string; next: string },
  project: string,
  group: Group,
): Promise<{ own: Occurrence[]; others: Occurrence[] }> {
  const found: (Occurrence & { text: string; isInUrl: boolean })[] = [];
  const start = `m${randomBytes(8).toString('hex')}X`;
  for (const draft of drafts)
    draft.lines = draft.lines.map((line, index) =>
      replaced(line, draft.lines[index - 1] ?? '', old, draft.sourcesAt(index), ({ before, ...rest }) => {
        const marker = `${start}${found.length}X`;
        found.push({ ...rest, before, file: draft.file, line: index + 1, marker });
        return `${before}${marker}`;
      }),
    );
  if (found.length === 0) return { own: [], others: [] };
  const ownerOf = await ownersIn(await readDrafts(drafts, project), group, user);
  const own = found.filter((each) => {
    const owner = ownerOf(each);
    if (typeof owner === 'string') return owner === 'own';
    throw runErrors.notPossible({
      why: `${each.file}, line ${each.line}, is for ${owner.sharedWith}, too, which would keep the old password`,
      instead: 'Give each server a line of its own first.',
    });
  });
  for (const each of found) {
    const lines = drafts.find(({ file }) => file === each.file)?.lines ?? [];
    const written = () => (each.isInUrl ? encodeURIComponent(next) : plain(next));
    const text = own.includes(each) ? written : () => each.text;
    lines[each.line - 1] = lines[each.line - 1]?.replace(each.marker, text) ?? '';
  }
  return { own, others: found.filter((each) => !own.includes(each)) };
}

/** The project as it would be read with these files. */
async function readDrafts(drafts: readonly Draft[], folder: string): Promise<MarkedProject> {
  const { envFileLayers, filesIn, projectModel, readersFor } = await projectPart();
  const saved = filesIn(folder);
  const contents = new Map(drafts.map(({ file, lines }) => [file, Buffer.from(lines.join('\n'), 'latin1')]));
  const texts = new Map([...contents].map(([file, content]) => [file, decodeText(content).text]));
  const files = {
    ...saved,
    // Cached settings would hide the drafts. They are renewed after the change.
    text: (path: string) => (path.endsWith(cachedConfigFile) ? null : (texts.get(path) ?? saved.text(path))),
    bytes: (path: string) => contents.get(path) ?? saved.bytes(path),
  };
  const variables = envFileLayers(files).flatMap((layer) => layer.variables);
  const variable = (name: string) => variables.find((each) => each.name === name)?.value ?? undefined;
  return { folder, files, model: projectModel(files, await readersFor(files.paths)), variable };
}

type Sources = Target['fact']['sources'];

/** A file with nothing but a password, as `passwordFile` names it. */
const secretFile = /pass|secret/i;

/** Where the URL of a source is. In rediscue.yaml, the target begins above it. */
function lineOf({ part, place }: Sources[number], lines: readonly string[]): number {
  const first = place?.line ?? 1;
  if (part !== undefined) return first;
  const below = lines.slice(first - 1).findIndex((line) => line.includes('://'));
  return below === -1 ? first : first + below;
}

/** Gives a line a password where there was none, or takes it out. */
function addedOrRemoved(
  line: string,
  change: PasswordChange,
  sources: Sources,
  target: Target,
  { file, lines }: Draft,
): string {
  const { user, old, next } = change;
  if (old) return sources.length === 0 ? line : removed(line, user, old, sources);
  const isOwn = user === (target.credentials.username ?? 'default');
  if (next === null || !isOwn) return line;
  const hosts = target.fact.sources.flatMap(({ name, part }) => (part === 'host' && name !== null ? [name] : []));
  const empty = (text: string) => hosts.map((name) => emptyPassword(text, name)).find((found) => found !== null);
  const found = empty(line);
  const isOther = (name: string) =>
    !target.fact.sources.some(({ place }) => place?.file === file) && namesOtherServer(lines, name, target);
  if (found && !hosts.some(isOther)) return `${found.before}${plain(next)}${found.after}`;
  const isElsewhere = sources.some(({ part }) => part === 'host') && lines.some((text) => empty(text));
  return isElsewhere ? line : sources.reduce((text, source) => withPassword(text, source, next, target), line);
}

/** A file such as `.env.production` has the same variables, but only with another host or port. */
function namesOtherServer(lines: readonly string[], host: string, { fact }: Target): boolean {
  const differs = (name: string, isOwn: (value: string) => boolean) => {
    const values = lines.flatMap((line) => {
      const [start = '', , , found] = assignment.exec(line) ?? [];
      return found === name ? (/^[\w.-]*/.exec(line.slice(start.length)) ?? []) : [];
    });
    return values.length > 0 && values.every((value) => value !== '' && !isOwn(value));
  };
  const addresses = fact.addresses.flatMap((each) => ('host' in each ? [each] : []));
  return (
    differs(host, (value) => addresses.some((each) => each.host === value || [each.host, value].every(isLoopback))) ||
    (host.endsWith('HOST') &&
      differs(host.replace(/HOST$/, 'PORT'), (value) => addresses.some(({ port }) => port === Number(value))))
  );
}

/** What comes before a password of Redis, in any format. */
const nameBefore = /((redis|valkey)[\w.-]*(pass|pwd|auth|secret|token)\w*|requirepass|masterauth)["']?[\s:=,]+["']?$/i;

/** The same in `${PASSWORD:-word}`, `redis-cli -a word`, sentinel.conf and the rules of a user. */
const syntaxBefore = /(pass\w*:-|-cli\b.*\W(-a|--pass)[\s"',]+|auth-pass\s+\S+\s+"?|\buser\s.*[\s"']>)$/i;

/** A password in a line, with the text before it and all text after it. */
interface Match {
  before: string;
  text: string;
  after: string;
  isInUrl: boolean;
}

/**
 * Calls `replace` wherever a line has the password: a random one anywhere, a word only where a password of Redis or of
 * a URL is. It returns the line up to the end of the password.
 */
function replaced(
  line: string,
  above: string,
  old: string,
  sources: Sources,
  replace: (match: Match) => string,
): string {
  const isRandom = marks(old) >= 2;
  const isPassword = (before: string, after: string) =>
    isRandom ||
    (before + after).trim() === '' ||
    // In YAML, the name may be on the line above.
    nameBefore.test(/^\s*(-|value:)\s+["']?$/.test(before) ? `${above} ` : before) ||
    syntaxBefore.test(before) ||
    ((sources.some(({ part }) => part === 'password') || /pass|pwd|secret/i.test(before)) &&
      /[:=]\s*["']?$/.test(before) &&
      /^["',;\s]*(#.*)?$/.test(after));
  // Programs differ in which characters they encode for a URL.
  const encoded = line.match(/(?<=:)[^\s/@:]+(?=@)/g)?.filter((text) => decoded(text) === old) ?? [];
  return [...new Set([old, encodeURIComponent(old), ...encoded])].map(bytes).reduce((whole, text) => {
    const parts = whole.split(text);
    return parts.slice(1).reduce((before, part, index) => {
      const after = [part, ...parts.slice(index + 2)].join(text);
      const isInUrl = /:\/\/[^\s/@:]*:$/.test(before) && after.startsWith('@');
      // `secret-admin` is another password, and `secret.txt` is none.
      const isWhole = !/\w$/.test(before) && !/^([.-]?\w|!)/.test(after);
      const isMatch = isInUrl || (isWhole && isPassword(before, after));
      return `${isMatch ? replace({ before, text, after, isInUrl }) : `${before}${text}`}${part}`;
    }, parts[0] ?? '');
  }, line);
}

/** `redis://:secret@host` becomes `redis://host`, and a variable becomes empty. */
const removed = (line: string, user: string, old: string, sources: Sources): string =>
  replaced(line, '', old, sources, ({ before, text, isInUrl }) => {
    if (!isInUrl) return before;
    const name = /:\/\/([^\s/@:]*):$/.exec(before)?.[1];
    return name && name !== bytes(encodeURIComponent(user)) ? `${before}${text}` : before.slice(0, -1);
  }).replaceAll('://@', '://');

/** Adds a password where there was none: to a URL, or as a line of its own below the host. */
function withPassword(line: string, { name, part }: Sources[number], next: string, target: Target): string {
  const user = target.credentials.username ?? '';
  if (part === undefined)
    return line.replace(
      /((?:redis|valkey|sentinel|cluster)s?:\/\/)(?:[^\s/@"']*@)?/,
      `$1${bytes(encodeURIComponent(user))}:${encodeURIComponent(next)}@`,
    );
  const [, start, opening, found, closing, between, quote] = assignment.exec(line) ?? [];
  // A line that goes on below, or an entry of JSON, can't simply be repeated.
  const isWhole = !/\\\s*$/.test(line) && (closing === '' || /,\s*$/.test(line));
  if (part !== 'host' || found !== name || passwordName(found) === found || !isWhole) return line;
  const [end = ''] = /(?:(?<=["']),)?\r?$/.exec(line) ?? [];
  const value = `${quote}${plain(next)}${quote}${closing ? '' : opening}`;
  return `${line}\n${start}${opening}${passwordName(found)}${closing}${between}${value}${end}`;
}

/** The start of a line that sets one variable, up to its value. A byte order mark is no part of it. */
const assignment =
  /^(?:\xef\xbb\xbf)?(\s*(?:(?:-|export|ENV)\s+|Environment=)?)(["']?)([\w.-]+)(["']?)(\s*[=:]\s*|\s+)(["']?)/;

/** `REDIS_HOST` → `REDIS_PASSWORD` */
const passwordName = (host: string): string =>
  host.replace(/(?:host(?:name)?|server)$/i, (word) => (word === word.toUpperCase() ? 'PASSWORD' : 'password'));

/** The two parts of a line that sets the password of this host to nothing, which Laravel writes as `null`. */
function emptyPassword(line: string, host: string): { before: string; after: string } | null {
  const end = line.search(/(\s+#.*)?\r?$/);
  const [, before, name, closing] =
    /^(\W*(?:export\s+)?([\w.-]+)["']?\s*[=:]\s*["']??)(?:\(?(?:null|empty)\)?)?(["']?\s*)$/i.exec(
      line.slice(0, end),
    ) ?? [];
  if (before === undefined || /[#;/]/.test(before) || ![name, `${name}WORD`].includes(passwordName(host))) return null;
  return { before: before.replace(/:$/, ': '), after: `${closing}${line.slice(end)}` };
}

/** A text as the bytes of its file. */
const bytes = (text: string): string => Buffer.from(text).toString('latin1');

/** What would need quotes in one format or another is left to a person. */
function plain(password: string): string {
  if (/^([\w.~+/-][\w.~+/=-]*)?$/.test(password)) return password;
  throw runErrors.notPossible({
    why: 'the new password has characters that need quotes in some files',
    instead: 'Use letters and digits, or let Rediscue make one: name no file',
  });
}

/** The applications that log in to this target, by the project's files, with their passwords. */
export async function passwordsInFiles(
  project: string,
  target: Target,
): Promise<{ application: string; password: string | null }[]> {
  const { filesIn, projectModel, readersFor } = await projectPart();
  const files = filesIn(project);
  const { targets } = projectModel(files, await readersFor(files.paths));
  const addresses = JSON.stringify(comparable(target.fact.addresses));
  return targets.flatMap(({ target: { fact, credentials }, consumers }) =>
    JSON.stringify(comparable(fact.addresses)) === addresses
      ? consumers.map(({ name }) => ({ application: name, password: credentials.password }))
      : [],
  );
}
