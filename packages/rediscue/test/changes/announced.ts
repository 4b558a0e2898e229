// Whether what Rediscue printed names a difference. No rule here knows which change was made.
import type { Difference } from './differences.ts';
import { type Items, keyOf } from './items.ts';

type Kind = Difference['kind'];

/** What the text has to say about keys. It has to name them too, unless they are new. */
const verbs: Partial<Record<Kind, RegExp>> = {
  lost: /delet|trim/i,
  replaced: /replace|overwrit/i,
  ttl: /expire/i,
  added: /restor|load/i,
};

/** Phrases that admit a loss of any keys. One with a number admits no more than about so many. */
const byChange = [
  /replaces? (?:all data|everything)/gi,
  /no longer has the data of/gi,
  /can't be used, and are lost/gi,
  /([\d,]+) keys? can't be read, and (?:is|are) lost/gi,
  /may lose ([\d,]+) keys?/gi,
  /deletes about ([\d,]+) keys?/gi,
];
const byUndo = [
  /([\d,]+) keys? that \S+ had can't be brought back/gi,
  /saved first: ([\d,]+) keys?/gi,
  /can't come back: [^.]*evicted keys/gi,
];
const byRestart = [/a restart loses all data/gi, /deletes about ([\d,]+) keys?/gi];

/** An undo admits that it takes away writes which the app has made since the change began. */
const newerWrites = /newer writes|can't come back: [^.]*writes|data is in backup|the data that it had when/i;

const numberIn = (text: string): number => Number(text.replaceAll(',', ''));
const keysIn = (differences: readonly Difference[]): number => new Set(differences.map(({ name }) => keyOf(name))).size;

/** The differences in data, unless a phrase admits all of them. */
function beyond(phrases: readonly RegExp[], text: string, differences: readonly Difference[]): Difference[] {
  const limits = phrases.flatMap((phrase) =>
    // A number is an estimate, and the app goes on writing.
    [...text.matchAll(phrase)].map(([, count]) => (count === undefined ? Infinity : 1.5 * numberIn(count))),
  );
  return keysIn(differences) <= Math.max(0, ...limits) ? [] : [...differences];
}

const isData = ({ port }: Difference): boolean => port === null;

/** Users know these settings by other words. */
const settingWords: Readonly<Record<string, RegExp>> = {
  masterauth: /password/i,
  replicaof: /primary|replica/i,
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
export function unannouncedByChange(differences: readonly Difference[], printed: string): Difference[] {
  const text = unwrapped(printed);
  const isNamed = namesKey(wordsOf(text));
  const said = new Set(Object.entries(verbs).flatMap(([kind, verb]) => (verb.test(text) ? kind : [])));
  const isAnnounced = ({ kind, name }: Difference) => said.has(kind) && (kind === 'added' || isNamed(name));
  const data = differences.filter((each) => isData(each) && !isAnnounced(each));
  return [...beyond(byChange, text, data), ...differences.filter((each) => !isData(each) && !namesSetting(text, each))];
}

/**
 * The differences after an undo that it doesn't admit. To name a pattern or a setting isn't enough: every undo does,
 * when it says what it has undone. `before` is the data before the change.
 */
export function unannouncedByUndo(differences: readonly Difference[], printed: string, before: Items): Difference[] {
  const text = unwrapped(printed);
  const admitsNewer = newerWrites.test(text);
  const isNewer = ({ name, expected }: Difference) => expected !== null && expected !== before.get(name);
  const data = differences.filter((each) => isData(each) && !(admitsNewer && isNewer(each)));
  return [...beyond(byUndo, text, data), ...differences.filter((each) => !isData(each))];
}

/** What a change did, and its undo has left without saying so. It has to count the keys, and name the settings. */
export function leftUnannounced(differences: readonly Difference[], printed: string, before: Items): Difference[] {
  const text = unwrapped(printed);
  const left = unannouncedByUndo(differences, printed, before);
  const exceptions = /except for this(.*)/i.exec(text)?.[1];
  if (exceptions === undefined) return left;
  const counted = [...exceptions.matchAll(/([\d,]+) keys?\b/g)].reduce(
    (sum, [, count = '']) => sum + numberIn(count),
    0,
  );
  const data = left.filter(isData);
  return [
    ...(keysIn(data) > counted ? data : []),
    ...left.filter((each) => !isData(each) && !namesSetting(text, each)),
  ];
}

/** The differences in data after a restart of which nothing has warned. */
export const unannouncedAtRestart = (differences: readonly Difference[], printed: string): Difference[] =>
  beyond(byRestart, unwrapped(printed), differences);

/** It says that the app's writes will fail. */
export const announcesRefusals = (printed: string): boolean =>
  /refuses? (all )?writes|get the error \w+ for every write/i.test(unwrapped(printed));
