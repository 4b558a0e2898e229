import { resolve } from 'node:path';
import { isRediscueError } from '../../common/errors/errors.ts';
import {
  includedLine,
  isDeclaredOnce,
  isExplained,
  linesFor,
  mainName,
  whyNoRewrite,
} from '../../diagnose/judge/causes/config/server-start.ts';
import { isSecretSetting } from '../../redis/index.ts';
import { runErrors } from '../contract/errors.ts';
import type { Harm, Result } from '../plan/operation.ts';
import type { RunServer } from '../servers/server.ts';
import { digestOf, type NotedStart, noteStart } from './arguments.ts';
import { fileToTidy, hasSentinel, removeDefaultUser } from './default-user.ts';
import { canEdit, editLines, linesSaying } from './edit-lines.ts';
import { writeRole } from './mounted-role.ts';
import {
  byAddress,
  byArgument,
  byInclude,
  byOtherReaders,
  bySharedFile,
  sentenceOf,
  type Unsaved,
} from './overrides.ts';
import { runningStartOf } from './running-start.ts';
import { saveAclFile } from './users.ts';
import { nopassAhead, unsavedAhead } from './warnings.ts';

export interface Saving {
  hasFile: boolean;
  unsaved: Unsaved[];
  /** Sentinels watch the server, or it is in a cluster. */
  isManaged: boolean;
}

/**
 * Saves what a server has now for these names (a setting, `replicaof`, `user NAME`), and reads its files again to see
 * what a restart still undoes. If they can't be read from here, an empty `unsaved` only means that the server answered
 * OK. `folder`: of the run, which has called `noteStart` before its change.
 */
export async function save(at: RunServer, names: readonly string[], folder: string, isPublic = false): Promise<Saving> {
  const noted = { ...(await noteStart(at, folder)), isPublic };
  const { info, values } = noted.start;
  const aclFile = values.get('aclfile') ?? '';
  const users = aclFile === '' ? [] : names.filter(isDeclaredOnce);
  const others = info('config_file') === '' ? [] : names.filter((name) => !users.includes(name));
  const isManaged = await isInGroup(at);
  const unsaved = [
    ...(users.length === 0 ? [] : await saveInAclFile(at, users, noted, folder)),
    ...(others.length === 0 ? [] : await saveInConf(at, others, noted, folder)),
  ];
  if (noted.replicaOption && !noted.roleCommand && names.includes('replicaof') && values.get('replicaof') === '') {
    const role: Unsaved = {
      ...noted.replicaOption,
      name: 'replicaof',
      by: 'argument',
      file: noted.start.file,
      isSure: true,
    };
    return { hasFile: true, unsaved: [role, ...unsaved.filter(({ name }) => name !== role.name)], isManaged };
  }
  return { hasFile: users.length + others.length > 0, unsaved, isManaged };
}

async function saveInAclFile(at: RunServer, users: string[], noted: NotedStart, folder: string): Promise<Unsaved[]> {
  const { start, aclStrangers = [] } = noted;
  const file = resolve('/', start.values.get('dir') ?? '', start.values.get('aclfile') ?? '');
  if (aclStrangers.length > 0) return users.map((name) => byOtherReaders(at.name, file, name, aclStrangers));
  const names = users.map((name) => name.replace(/^user /, ''));
  const why = await failureOf(() => saveAclFile(at, names, file, folder));
  return why === null ? [] : users.map((name) => failed(name, file, why));
}

async function saveInConf(at: RunServer, names: string[], noted: NotedStart, folder: string): Promise<Unsaved[]> {
  const { start } = noted;
  const valueFor = (name: string) => start.values.get(name) ?? '';
  const argument = (name: string) =>
    name === 'replicaof' && noted.roleCommand ? null : byArgument(at.name, noted, name, valueFor(name));
  if (noted.isShared && names.includes('replicaof') && valueFor('replicaof') !== '')
    return noted.given.replicaof && !argument('replicaof') ? [] : [bySharedFile(at.name, start, valueFor('replicaof'))];
  const { strangers = [] } = noted;
  if (strangers.length > 0) return names.map((name) => byOtherReaders(at.name, start.file, name, strangers));
  const elsewhere = names.filter(isDeclaredOnce).flatMap((name) => byInclude(start, name, '') ?? argument(name) ?? []);
  const own = names.filter((name) => !elsewhere.some((each) => each.name === name));
  const why = own.length === 0 ? null : await failureOf(() => write(at, own, noted));
  const hasRole =
    why !== null &&
    own.includes('replicaof') &&
    noted.roleFile &&
    writeRole(noted.roleFile, valueFor('replicaof'), folder);
  const [host = ''] = valueFor('replicaof').split(' ');
  const after = start.lines === null ? start : await runningStartOf(at, start.command);
  const left = own.flatMap((name) => {
    const override = argument(name);
    if (override?.isSure) return override;
    if (hasRole && name === 'replicaof')
      return noted.containerAddresses?.includes(host) ? byAddress(noted.roleFile ?? start.file, host) : [];
    if (why !== null) return failed(name, noted.onHost || start.file || 'its file', why);
    if (isExplained(after, name) !== false) return override ?? [];
    if (needsNoLine(noted, name, names))
      return override ?? (name in noted.given ? null : byInclude(after, name, '')) ?? [];
    return byInclude(after, name, valueFor(name)) ?? failed(name, start.file, `its file still has another ${name}`);
  });
  return [...elsewhere, ...left];
}

/** A cluster keeps roles itself, and a password that an argument gives doesn't belong into a file. */
function needsNoLine({ start, given }: NotedStart, name: string, names: readonly string[]): boolean {
  if (name === 'replicaof') return start.info('cluster_enabled') === '1';
  // It is saved with the default user, whose line overrides it.
  if (name === 'requirepass' && (names.includes('user default') || given[name]?.isSure))
    return (name in given && linesFor(start, name).length === 0) || includedLine(start, name) !== null;
  const isGiven = given[name]?.isSure === true && given[name].digest === digestOf(name, start.values.get(name) ?? '');
  return isGiven && name === 'masterauth' && linesFor(start, name).length === 0;
}

/**
 * CONFIG REWRITE writes all that a server has: it overwrites edits, and copies arguments and included lines. So it is
 * for servers whose one file explains them, and for files that we can't edit.
 */
async function wayFor(at: RunServer, names: readonly string[], { start, given, objection, isPublic }: NotedStart) {
  const danger =
    (isPublic ? `git tracks ${start.file}, which would get the password` : null) ??
    whyNoRewrite(start, (name) => name in given) ??
    (start.lines === null ? objection : null);
  const hasPast =
    linesFor(start, 'include').length > 0 ||
    !start.values.has('dir') ||
    (linesFor(start, 'dir').length === 0 && !start.seemsBare) ||
    Object.values(given).some(({ isSure }) => isSure) ||
    start.running.keys().some((name) => !names.includes(name) && isExplained(start, name) === false);
  // A Sentinel may let the server rewrite its file while we edit it.
  const isBetter = danger !== null || (hasPast && !(await isInGroup(at)));
  // Who may not save through the server doesn't go around it.
  const isByLine =
    isBetter && start.lines !== null && canEdit(start.file, start.info) && (await unsavedAhead(at)).length === 0;
  return { isByLine, danger };
}

/** Warns of what else the server saves with these settings. */
export async function savedWith(at: RunServer, settings: readonly { name: string }[]): Promise<Harm[]> {
  const noted = await noteStart(at, '');
  const names = settings.map(({ name }) => name);
  const { isByLine, danger } = await wayFor(at, names, noted);
  return isByLine || danger !== null || (await fileToTidy(at, noted)) !== null ? [] : nopassAhead(at);
}

async function write(at: RunServer, names: string[], noted: NotedStart): Promise<void> {
  const { isByLine, danger } = await wayFor(at, names, noted);
  if (isByLine) return edit(at, names, noted);
  if (danger !== null) throw runErrors.notPossible({ why: danger, instead: null });
  await at.refuseQuotes(null);
  await at.refusePlanted();
  const file = await fileToTidy(at, noted);
  await at.call('CONFIG', 'REWRITE');
  if (file !== null) await removeDefaultUser(file);
}

/** A plan judges each of these by what the server has for the other one, so both are saved. */
const pairs = [
  ['save', 'appendonly'],
  ['maxmemory', 'maxmemory-policy'],
  ['min-replicas-to-write', 'min-replicas-max-lag'],
];

export const pairsWith = (names: readonly string[]): string[] =>
  pairs.filter((pair) => pair.some((name) => names.includes(name))).flat();

export const losesLog =
  'A start without `appendonly yes` ignores the append-only file, and loses all keys that no snapshot has.';

export const loadsOldLog = (server: string): string =>
  `If ${server} starts with \`appendonly yes\` again, it loads the old append-only file. ` +
  'Such a restart loses all data written from now on.';

async function edit(at: RunServer, names: string[], noted: NotedStart): Promise<void> {
  const { start } = noted;
  if (names.some(isDeclaredOnce)) {
    await at.refuseQuotes(null);
    // Without the list, a user would seem deleted. And a server doesn't start with users in both places.
    await at.list('ACL', 'LIST');
    if (start.isPartial && names.some((name) => isDeclaredOnce(name) && isExplained(start, name) === false))
      throw runErrors.notPossible({ why: `a file that ${start.file} includes can't be read`, instead: null });
    if (linesFor(start, 'aclfile').at(-1)?.values[0])
      throw runErrors.notPossible({ why: `${start.file} names an ACL file that isn't in use yet`, instead: null });
  }
  if (names.some((name) => name === 'dir' || name === 'dbfilename')) await at.refusePlanted();
  const isBefore7 = Number.parseInt(start.info('redis_version') ?? '', 10) < 7;
  const partners = pairsWith(names).filter((name) => !noted.given[name]?.isSure);
  // Several `save` lines have two readings.
  const isAlwaysWritten = (name: string) => isDeclaredOnce(name) || (name === 'save' && names.includes(name));
  const open = [...names, ...partners].filter(
    (name) =>
      isAlwaysWritten(name) ||
      (start.values.has(name) && !isExplained(start, name) && !needsNoLine(noted, name, names)),
  );
  const allowed = open.filter((name) => !(noted.isPublic && isSecretSetting(name)));
  const lines = new Map(allowed.map((name) => [mainName(name), linesSaying(name, start.values.get(name), isBefore7)]));
  // Only a later line takes back what an included file says.
  const isIncluded = linesFor(start, 'replicaof').some(({ place }) => place.file !== start.file);
  if (lines.get('replicaof')?.length === 0 && isIncluded && !isBefore7) lines.set('replicaof', ['replicaof no one']);
  await editLines(start.file, lines).catch((error: Error) => {
    throw runErrors.notWritten({ file: start.file, why: error.message });
  });
}

const failed = (name: string, file: string, why: string): Unsaved => ({
  name,
  file,
  why,
  by: 'failure',
  isSure: true,
  todo: `Make the same change in ${file}`,
});

/** A lost connection is thrown: the caller may try again. */
async function failureOf(work: () => Promise<void>): Promise<string | null> {
  const { refused, notPossible, notWritten } = runErrors.table;
  try {
    await work();
    return null;
  } catch (error) {
    if (isRediscueError(error) && [refused, notPossible, notWritten].some(({ code }) => code === error.code))
      return error.message;
    throw error;
  }
}

/** In a cluster, or under Sentinels. */
export const isInGroup = async (at: RunServer): Promise<boolean> =>
  (await hasSentinel(at)) || (await at.info()).get('cluster_enabled') === '1';

export type SavingResult = Required<Pick<Result, 'text' | 'unsaved' | 'warning'>>;

/**
 * For a step: `text` ends its sentence. It doesn't fail: the change helps now, and the next server may need it too.
 * Under Sentinels and in a cluster, an override is only a warning.
 */
export function resultOf(server: string, { hasFile, unsaved, isManaged }: Saving): SavingResult {
  const counts = ({ by, isSure }: Unsaved) => by === 'failure' || (isSure && !isManaged);
  const sentences = (some: Unsaved[]) => {
    const short = some.map((each) => (each.by === 'failure' ? { ...each, why: `${server} couldn't save it` } : each));
    return [...new Set(short.map(sentenceOf))].join(' ') || null;
  };
  const why = hasFile ? unsaved.find(({ isSure }) => isSure)?.why : 'it has no configuration file';
  return {
    text: why === undefined ? '' : `, until the server restarts: ${why}`,
    unsaved: sentences(unsaved.filter(counts)),
    warning: sentences(unsaved.filter((each) => !counts(each))),
  };
}

export async function saveForStep(
  at: RunServer,
  names: readonly string[],
  folder: string,
  isPublic = false,
): Promise<SavingResult> {
  const result = resultOf(at.name, await save(at, names, folder, isPublic));
  if (result.unsaved === null || !names.includes('appendonly') || (await at.setting('appendonly')) !== 'yes')
    return result;
  return { ...result, warning: [result.warning, losesLog].filter(Boolean).join(' ') };
}
