import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { unescape as decoded } from 'node:querystring';
import { isLoopback } from '../common/own-machine.ts';
import { marks } from '../common/secrets/random-looking.ts';
import { isSourceCode } from '../common/source-code.ts';
import { decodeText } from '../common/text-file.ts';
import { configName } from '../config/load.ts';
import { isForeign, isTemplateName } from '../diagnose/files/path-kinds.ts';
import { cachedConfigFile } from '../diagnose/files/php/cached-config.ts';
import type { DeclaredTarget, ProjectModel } from '../diagnose/files/project/index.ts';
import type { FilePlace, ProgramFact } from '../facts/index.ts';
import type { Target } from '../redis/target/index.ts';
import { runErrors } from './errors.ts';
import { cliAuth, clientsOf, declaredAt, lackingIn, type SharedServer, savedModel } from './password-clients.ts';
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
 * and stay. Nothing is written. Throws `run/not-possible` if one line is for both. With `shared`, all clients of that
 * server get the password, except those that are `lacking` it afterwards.
 */
export async function filesWith(
  changes: readonly PasswordChange[],
  project: string,
  group: Group,
  shared?: SharedServer,
): Promise<{ files: ChangedFile[]; others: Place[]; lacking: string[] }> {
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
      return { file, before, lines, sourcesAt: sourcesIn(file, lines, target) };
    });
  let left: Occurrence[] = [];
  const lacking: string[] = [];
  for (const { user, old, next } of changes)
    if (shared !== undefined && next !== null) {
      const settings = drafts.filter(({ file }) => !isSourceCode(file));
      left = await giveToAll(settings, { user, next }, project, group, shared);
      lacking.push(
        ...lackingIn(await savedModel(project), (await readDrafts(drafts, project)).model, shared, { user, next }),
      );
    } else if (old && next !== null) {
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
  return { files, others, lacking: [...new Set(lacking)] };
}

function sourcesIn(file: string, lines: readonly string[], { fact }: Target): Draft['sourcesAt'] {
  const sources = fact.sources.flatMap((source) =>
    source.place?.file === file ? [{ ...source, line: lineOf(source, lines) }] : [],
  );
  return (index) => sources.filter(({ line }) => line === index + 1);
}

/** Gives a compose service and all its clients one password. Returns where an old one stays. */
async function giveToAll(
  drafts: readonly Draft[],
  { user, next }: { user: string; next: string },
  project: string,
  group: Group,
  shared: SharedServer,
): Promise<Occurrence[]> {
  const model = await savedModel(project);
  const clients = clientsOf(model, shared, user);
  const left: Occurrence[] = [];
  // How the password is written depends on its place, so a marker stands in for it until the end.
  const marker = `m${randomBytes(8).toString('hex')}X`;
  for (const { target } of clients) {
    const old = target.credentials.password;
    if (!old || old === next) continue;
    for (const draft of drafts) draft.sourcesAt = sourcesIn(draft.file, draft.lines, target);
    left.push(...(await replaceOwn(drafts, { user, old, next: marker }, project, group)).others);
  }
  for (const client of clients.filter(({ target }) => !target.credentials.password))
    for (const draft of drafts) addTo(draft, client, model, { user, old: null, next: marker });
  const ofServer = drafts.find(({ file }) => file === shared.command?.file);
  if (ofServer && shared.command) {
    const { commandOption, withEdits } = await import('./settings/yaml-directives.ts');
    const option = { ...shared.command, name: 'requirepass', value: marker };
    for (const edit of commandOption(ofServer.before.toString('latin1'), option) ?? []) {
      const line = ofServer.lines[edit.line - 1] ?? '';
      ofServer.lines[edit.line - 1] = withEdits(`${line}\n`, [{ ...edit, line: 1 }])?.slice(0, -1) ?? line;
    }
  }
  const server = model.programs.find(({ subject }) => subject === shared.subject)?.fact;
  if (server && shared.needsCliAuth)
    for (const draft of drafts)
      draft.lines = draft.lines.map((line, index) =>
        withVariable(line, { file: draft.file, line: index + 1 }, server, {
          name: cliAuth,
          value: marker,
          mayAddLine: true,
        }),
      );
  const compose = server?.compose;
  // A compose file is usually committed, so it refers to `.env` if that has the password.
  const variable = drafts
    .find(({ file }) => file === '.env' && compose?.options.length === 0)
    ?.lines.flatMap((line) => line.split('\n'))
    .map((line) => /^(\w*(?:REDIS|VALKEY)\w*)=(["']?)(.*)\2\r?$/.exec(line))
    .find((found) => found?.[3] === next || found?.[3] === marker)?.[1];
  for (const draft of drafts)
    draft.lines = draft.lines.map((line) =>
      line.replace(new RegExp(`${marker}(@?)`, 'g'), (_, at: string) => {
        const needsQuotes = /(?<!\$)[[{]/.test(line) && !/["']/.test(line);
        const fits = at ? encodeURIComponent(next) === next : !/[\s"'\\]/.test(next);
        if (variable && fits && !needsQuotes && compose?.files.includes(draft.file)) return `\${${variable}}${at}`;
        return at ? `${encodeURIComponent(next)}@` : plain(next);
      }),
    );
  return left;
}

/** Gives a client without a password one, in the variable that it reads. */
function addTo(
  draft: Draft,
  { target, consumers }: DeclaredTarget,
  { programs }: ProjectModel,
  change: PasswordChange & { next: string },
): void {
  const sourcesAt = sourcesIn(draft.file, draft.lines, target);
  const programOf = (subject: string | null) => programs.find((each) => each.subject === subject)?.fact;
  draft.lines = draft.lines.map((line, index) => {
    if (line.includes(change.next)) return line;
    const isHere = (place?: FilePlace) => place?.file === draft.file && place.line === index + 1;
    const reader = consumers.find(({ program }) => programOf(program)?.variables.some(({ place }) => isHere(place)));
    const changed = addedOrRemoved(
      line,
      change,
      sourcesAt(index),
      target,
      draft,
      (reader ?? consumers[0])?.passwordVariable,
    );
    if (changed !== line) return changed;
    // The host may have no line of its own: it is an image's default, or all variables are in one line.
    for (const { program, unset, passwordVariable: name } of consumers) {
      const service = programOf(program);
      if (!name || !service) continue;
      const variable = { name, value: change.next, mayAddLine: unset.length > 0 };
      const added = withVariable(line, { file: draft.file, line: index + 1 }, service, variable);
      if (added !== line) return added;
    }
    return line;
  });
}

/** Gives a compose service another variable, if this line is the place for it. */
function withVariable(
  line: string,
  here: FilePlace,
  { variableLine, image, variables }: ProgramFact,
  { name, value, mayAddLine }: { name: string; value: string; mayAddLine: boolean },
): string {
  if (variables.some((each) => each.name === name)) return line;
  const isHere = (place?: FilePlace) => place?.file === here.file && place.line === here.line;
  const [pair, item] = [`${name}: "${value}"`, `${name}=${value}`];
  const own = variables.find(({ place }) => place.file === image?.place.file);
  const flow = /environment:\s*([[{])\s*/.exec(line);
  if (flow && isHere(own?.place)) return line.replace(flow[0], `${flow[0]}${flow[1] === '{' ? pair : `"${item}"`}, `);
  if (!mayAddLine || !isHere((variableLine ?? (own ? null : image))?.place)) return line;
  const entry = { item: `- ${item}`, pair, none: `environment: { ${pair} }` }[variableLine?.form ?? 'none'];
  return `${line}\n${/^\s*/.exec(line)?.[0]}${entry}${line.endsWith('\r') ? '\r' : ''}`;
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
  variable?: string,
): string {
  const { user, old, next } = change;
  if (old) return sources.length === 0 ? line : removed(line, user, old, sources);
  const isOwn = user === (target.credentials.username ?? 'default');
  if (next === null || !isOwn) return line;
  const hosts = target.fact.sources.flatMap(({ name, part }) => (part === 'host' && name !== null ? [name] : []));
  const empty = (text: string) =>
    hosts.map((name) => emptyPassword(text, variable ?? passwordName(name))).find((found) => found !== null);
  const found = empty(line);
  const isOther = (name: string) =>
    !target.fact.sources.some(({ place }) => place?.file === file) && namesOtherServer(lines, name, target);
  if (found && !hosts.some(isOther)) return `${found.before}${plain(next)}${found.after}`;
  const isElsewhere = sources.some(({ part }) => part === 'host') && lines.some((text) => empty(text));
  return isElsewhere
    ? line
    : sources.reduce((text, source) => withPassword(text, source, next, target, variable), line);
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
function withPassword(
  line: string,
  { name, part }: Sources[number],
  next: string,
  target: Target,
  variable?: string,
): string {
  const user = target.credentials.username ?? '';
  if (part === undefined)
    return line.replace(
      /((?:redis|valkey|sentinel|cluster)s?:\/\/)(?:[^\s/@"']*@)?/,
      `$1${bytes(encodeURIComponent(user))}:${encodeURIComponent(next)}@`,
    );
  const [, start, opening, found, closing, between, quote] = assignment.exec(line) ?? [];
  // A line that goes on below, or an entry of JSON, can't simply be repeated.
  const isWhole = !/\\\s*$/.test(line) && (closing === '' || /,\s*$/.test(line));
  if (part !== 'host' || found !== name || (variable ?? passwordName(found)) === found || !isWhole) return line;
  const [end = ''] = /(?:(?<=["']),)?\r?$/.exec(line) ?? [];
  const value = `${quote}${plain(next)}${quote}${closing ? '' : opening}`;
  return `${line}\n${start}${opening}${variable ?? passwordName(found)}${closing}${between}${value}${end}`;
}

/** The start of a line that sets one variable, up to its value. A byte order mark is no part of it. */
const assignment =
  /^(?:\xef\xbb\xbf)?(\s*(?:(?:-|export|ENV)\s+|Environment=)?)(["']?)([\w.-]+)(["']?)(\s*[=:]\s*|\s+)(["']?)/;

/** `REDIS_HOST` → `REDIS_PASSWORD` */
const passwordName = (host: string): string =>
  host.replace(/(?:host(?:name)?|server)$/i, (word) => (word === word.toUpperCase() ? 'PASSWORD' : 'password'));

/** The two parts of a line that sets this variable to nothing, which Laravel writes as `null`. */
function emptyPassword(line: string, variable: string): { before: string; after: string } | null {
  const end = line.search(/(\s+#.*)?\r?$/);
  const [, before, name, closing] =
    /^(\W*(?:export\s+)?([\w.-]+)["']?\s*[=:]\s*["']??)(?:\(?(?:null|empty)\)?)?(["']?\s*)$/i.exec(
      line.slice(0, end),
    ) ?? [];
  if (before === undefined || /[#;/]/.test(before) || ![name, `${name}WORD`].includes(variable)) return null;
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
  return declaredAt(await savedModel(project), target).flatMap(({ target: { credentials }, consumers }) =>
    consumers.map(({ name }) => ({ application: name, password: credentials.password })),
  );
}
