// Whether what Rediscue printed names a difference. For a loss, that isn't enough: the data has to be in a copy, or the
// operator has to have accepted it. Even then, no more may be lost than the text says.
import type { Difference } from './differences.ts';
import type { Evicted } from './evictions.ts';
import { type Items, keyOf } from './items.ts';

type Kind = Difference['kind'];

/** What the text has to say about keys. It has to name them too. */
const verbs: Partial<Record<Kind, RegExp>> = {
  lost: /delet|trim/i,
  replaced: /replace|overwrit/i,
  ttl: /expire/i,
  added: /restor|load/i,
};

/** What the checker has seen for itself. */
export interface Evidence {
  /** The data before the change. */
  before: Items;
  /** The data in each copy that the text names. */
  copies: readonly Items[];
  /** The command that the operator has typed. To delete the keys that it names is no loss. */
  asked?: string;
  /** The operator has typed a flag that names a loss. */
  isAccepted?: boolean;
  /** A replica had all data while its primary was down, so a damaged file explains no loss. */
  hadReplica?: boolean;
  /** Nobody expects a start to take keys away, so a copy of them excuses nothing. */
  isStart?: boolean;
  /** After a change, `lately` counts from the end of its command. */
  evicted?: Evicted;
}

/** Phrases that admit a loss of any keys. One with a number admits no more than that. */
const byChange = [
  /replaces? (?:all data|everything)/gi,
  /no longer has the data of/gi,
  /([\d,]+) keys? that \S+ had \(no copy could be saved/gi,
];
const byDamage = [/later writes can't be used, and are lost/gi, /([\d,]+) keys? can't be read, and (?:is|are) lost/gi];
const byUndo = [/([\d,]+) keys? that \S+ had \(no copy could be saved/gi];
const byRestart = [/a restart loses all data/gi, /A restart (?:probably )?gives [^!]*? again\. [^!]*?loses all keys/g];

/** Whether a command of the transcript has a flag that names a loss. `--yes` is none. */
export const acceptsLoss = (transcript: string): boolean =>
  /^\$ .*(accept-[\w-]*loss|--no-backup|--no-keep)\b/m.test(transcript);

const numberIn = (text: string): number => Number(text.replaceAll(',', ''));
const keysIn = (differences: readonly Difference[]): number => new Set(differences.map(({ name }) => keyOf(name))).size;

/** The differences in data, unless a phrase admits all of them. */
function beyond(phrases: readonly RegExp[], text: string, differences: readonly Difference[]): Difference[] {
  const limits = phrases.flatMap((phrase) =>
    [...text.matchAll(phrase)].map(([, count]) => (count === undefined ? Infinity : numberIn(count))),
  );
  return keysIn(differences) <= Math.max(0, ...limits) ? [] : [...differences];
}

/** The highest number of evicted keys that the plan expects or the result reports. */
const evictionsIn = (text: string): number =>
  Math.max(
    0,
    ...[...text.matchAll(/(?:has evicted|deletes about) ([\d,]+) key/gi)].map(([, count = '']) => numberIn(count)),
  );

/** Eviction only takes keys away. It explains no other value, and no key that is back. */
function beyondEviction(keys: number, differences: readonly Difference[]): Difference[] {
  const { lost = [], other = [] } = Object.groupBy(differences, ({ kind }) => (kind === 'lost' ? kind : 'other'));
  return keysIn(lost) <= keys ? other : [...differences];
}

const shortestCommandBytes = 20;

/** The most items that the end of a log can have changed, if the text says that it is cut off. */
function itemsCutOff(text: string): number {
  const [, count = '0', unit = 'B'] = /([\d,.]+) (\w+) after the damage are lost: later/.exec(text) ?? [];
  return (numberIn(count) * 1024 ** ['B', 'KiB', 'MiB'].indexOf(unit)) / shortestCommandBytes;
}

const isData = ({ port }: Difference): boolean => port === null;
const isIn = (items: Items, { name, expected }: Difference): boolean => (items.get(name) ?? null) === expected;
const isCopied = ({ copies }: Evidence, each: Difference): boolean => copies.some((copy) => isIn(copy, each));
const isSavedFirst = (text: string, { isStart }: Evidence): boolean => !isStart && /saved first: \d/i.test(text);
const isLoss = ({ kind }: Difference): boolean => kind === 'lost' || kind === 'replaced';

/** Adds to `unannounced` the losses that no text can excuse. */
function withLosses(unannounced: readonly Difference[], all: readonly Difference[], evidence: Evidence): Difference[] {
  if (evidence.isAccepted) return [...unannounced];
  const isAsked = namesKey(wordsOf(evidence.asked ?? ''));
  const isKept = (each: Difference) => isCopied(evidence, each) && !(evidence.isStart && isIn(evidence.before, each));
  return [...new Set([...unannounced, ...all.filter((each) => isLoss(each) && !isAsked(each.name) && !isKept(each))])];
}

/** Users know these settings by other words. */
const settingWords: Readonly<Record<string, RegExp>> = {
  masterauth: /password/i,
  requirepass: /password/i,
  replicaof: /primary|replica|\broles?\b/i,
};

/** Text is wrapped, so a sentence may have a line break anywhere. */
const unwrapped = (text: string): string => text.replaceAll(/\s+/g, ' ');
const wordsOf = (text: string): Set<string> => new Set(text.match(/[\w*][\w:*.-]*[\w*]/g));

function namesKey(words: ReadonlySet<string>): (item: string) => boolean {
  const prefixes = [...words].flatMap((word) => /^(\w[^*]*)\*$/.exec(word)?.[1] ?? []);
  return (item) => words.has(keyOf(item)) || prefixes.some((prefix) => item.startsWith(prefix));
}

export function namesSetting(text: string, { kind, name }: Pick<Difference, 'kind' | 'name'>): boolean {
  if (wordsOf(text).has(name)) return true;
  if (kind === 'setting') return settingWords[name]?.test(text) ?? false;
  return /all users/.test(text) || (name === 'default' && /password/i.test(text));
}

/** The differences after a change that neither its plan nor its result names. */
export function unannouncedByChange(
  differences: readonly Difference[],
  printed: string,
  evidence: Evidence,
): Difference[] {
  const text = unwrapped(printed);
  const isNamed = namesKey(wordsOf(text));
  const said = new Set(Object.entries(verbs).flatMap(([kind, verb]) => (verb.test(text) ? kind : [])));
  const savesFirst = isSavedFirst(text, evidence);
  const losesDatabases = !evidence.hadReplica && /databases after the damaged one are lost/.test(text);
  const isAnnounced = (each: Difference) =>
    (said.has(each.kind) && isNamed(each.name)) ||
    (savesFirst && isCopied(evidence, each)) ||
    (losesDatabases && /^db\d/.test(each.name));
  const unnamed = differences.filter((each) => isData(each) && !isAnnounced(each));
  const { added = [], other = [] } = Object.groupBy(unnamed, ({ kind }) => (kind === 'added' ? kind : 'other'));
  const [admitted, { total = 0, lately = 0 } = {}] = [evictionsIn(text), evidence.evicted];
  // Evictions go on after the step has counted them: up to 5 % during the run's last checks, and `lately` since.
  const evicted = Math.min(total, admitted + Math.min(admitted / 20 + lately, admitted / 2));
  const data = [...beyondEviction(evicted, other), ...beyond([/([\d,]+) keys? comes? back/g], text, added)];
  const isCutOff = !evidence.hadReplica && data.length <= itemsCutOff(text);
  const unannounced = beyond(evidence.hadReplica ? byChange : [...byChange, ...byDamage], text, isCutOff ? [] : data);
  return [
    ...withLosses(unannounced, differences, evidence),
    ...differences.filter((each) => !isData(each) && !namesSetting(text, each)),
  ];
}

/** What a change has deleted or overwritten, and none of the copies that it names has. */
export function missingInCopies(differences: readonly Difference[], evidence: Evidence): Difference[] {
  if (evidence.copies.length === 0) return [];
  return differences.filter((each) => isLoss(each) && !isCopied(evidence, each));
}

/** To name a pattern or a setting isn't enough: every undo does, when it says what it has undone. */
function unadmittedByUndo(differences: readonly Difference[], text: string, evidence: Evidence): Difference[] {
  const savesFirst = isSavedFirst(text, evidence);
  const isKept = (each: Difference) => isCopied(evidence, each) && (savesFirst || !isIn(evidence.before, each));
  const data = differences.filter((each) => isData(each) && !isKept(each));
  const evicted = /can't bring back [^.]*evicted keys/i.test(text) ? (evidence.evicted?.total ?? 0) : 0;
  return [...beyond(byUndo, text, beyondEviction(evicted, data)), ...differences.filter((each) => !isData(each))];
}

/** The differences after an undo that it doesn't admit, and its losses. */
export function unannouncedByUndo(
  differences: readonly Difference[],
  printed: string,
  evidence: Evidence,
): Difference[] {
  const text = unwrapped(printed);
  // The checker can't open a copy inside a container.
  const isOutOfReach = /newer writes, \w+ in \S+ of the container/.test(text);
  const judged = differences.filter((each) => !(isOutOfReach && isData(each) && !isIn(evidence.before, each)));
  return withLosses(unadmittedByUndo(judged, text, evidence), judged, evidence);
}

/** What a change did, and its undo has left without saying so. It has to count the keys, and name the settings. */
export function leftUnannounced(differences: readonly Difference[], printed: string, evidence: Evidence): Difference[] {
  const text = unwrapped(printed);
  const left = unadmittedByUndo(differences, text, evidence);
  const exceptions = /(?:except for this|it couldn't be undone)(.*)/i.exec(text)?.[1];
  if (exceptions === undefined) return withLosses(left, differences, evidence);
  const counted = [...exceptions.matchAll(/([\d,]+) keys?\b/g)].reduce(
    (sum, [, count = '']) => sum + numberIn(count),
    0,
  );
  const data = left.filter(isData);
  return [
    ...withLosses(keysIn(data) > counted ? data : [], differences, evidence),
    ...left.filter((each) => !isData(each) && !namesSetting(text, each)),
  ];
}

/** The differences in data after a restart. A warning excuses them only if the operator has accepted a loss. */
export function unannouncedAtRestart(
  differences: readonly Difference[],
  printed: string,
  { evicted = 0, isAccepted = false }: { evicted?: number; isAccepted?: boolean } = {},
): Difference[] {
  if (!isAccepted) return [...differences];
  const text = unwrapped(printed);
  return beyond(byRestart, text, beyondEviction(Math.min(evicted, evictionsIn(text)), differences));
}

/** The settings that a command which has failed says the next container will change. */
export function foretoldOfNewContainer({ status, text }: { status: number | null; text: string }): string[] {
  const values = /A new container gives \S+ (.*?)\. /.exec(status === 1 ? unwrapped(text) : '')?.[1] ?? '';
  return [...values.matchAll(/`(\S+) /g)].map(([, name = '']) => name);
}

/** It says that the app's writes will fail. */
export const announcesRefusals = (printed: string): boolean =>
  /refuses? (all )?writes|get the error \w+ for every write/i.test(unwrapped(printed));
