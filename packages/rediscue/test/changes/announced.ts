// Whether what Rediscue printed names a difference. No rule here knows which change was made.
import type { Difference } from './differences.ts';
import { keyOf } from './items.ts';

type Kind = Difference['kind'];

/** What the text has to say about keys. It has to name them too, unless they are new. */
const verbs: Partial<Record<Kind, RegExp>> = {
  lost: /delet|trim/i,
  replaced: /replace|overwrit/i,
  ttl: /expire/i,
  added: /restor|load/i,
};

/** It says that any key may go. */
const anyKey = [
  /replaces? (all data|everything|all (its |the )?data)/i,
  /deletes about [\d,]+ keys|no longer has the data of/i,
  /all data matches the backup/i,
  /(is|are) lost\b/i,
  /may lose (its )?[\d,]+ keys/i,
  /keys? (of \S+ )?(is|are) replaced/i,
];

/** An undo says that data stays away, or that it takes back more than the change did. */
const notBack = [
  /keys? that \S+ had can't be brought back/i,
  /can't come back: [^.]*(writes|data|evicted keys|\d keys?)/i,
  /newer writes/i,
  /saved first: [\d,]+ keys?/i,
  /\bdata\b[^.]* is in backup/i,
];

const lostByRestart = /restart (loses|undoes this)|saves nothing|deletes about [\d,]+ keys/i;
const undoneByRestart = /restart undoes this|until Redis restarts/i;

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
  const [isNamed, isAny] = [namesKey(wordsOf(text)), anyKey.some((phrase) => phrase.test(text))];
  const said = new Set(Object.entries(verbs).flatMap(([kind, verb]) => (verb.test(text) ? kind : [])));
  const isAnnounced = ({ kind, name }: Difference) => isAny || (said.has(kind) && (kind === 'added' || isNamed(name)));
  return differences.filter((each) => !(each.port === null ? isAnnounced(each) : namesSetting(text, each)));
}

/**
 * The differences after an undo that it doesn't admit. To name a pattern or a setting isn't enough: every undo does,
 * when it says what it has undone.
 */
export function unannouncedByUndo(differences: readonly Difference[], printed: string): Difference[] {
  const text = unwrapped(printed);
  const admitsData = !/everything is as it was/i.test(text) && notBack.some((phrase) => phrase.test(text));
  return differences.filter(({ port }) => port !== null || !admitsData);
}

/** What a change did, and its undo has left without saying so. A number of keys that stay excuses no more than those. */
export function leftUnannounced(differences: readonly Difference[], printed: string): Difference[] {
  const exceptions = /(?:except for this|nothing was undone)(.*)/i.exec(unwrapped(printed))?.[1];
  if (exceptions === undefined) return unannouncedByUndo(differences, printed);
  const counts = [...exceptions.matchAll(/([\d,]+) keys?\b/g)].map(([, count = '']) =>
    Number(count.replaceAll(',', '')),
  );
  const keys = new Set(differences.map(({ name }) => keyOf(name)));
  return counts.length > 0 && keys.size > counts.reduce((sum, count) => sum + count) ? [...differences] : [];
}

/** The differences after a restart of which nothing has warned. */
export function unannouncedAtRestart(differences: readonly Difference[], printed: string): Difference[] {
  const text = unwrapped(printed);
  const [data, settings] = [lostByRestart.test(text), undoneByRestart.test(text)];
  return differences.filter(({ port }) => !(port === null ? data : settings));
}

/** It says that the app's writes will fail. */
export const announcesRefusals = (printed: string): boolean =>
  /refuses? (all )?writes|get the error \w+ for every write/i.test(unwrapped(printed));
