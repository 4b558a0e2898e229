import type { Finding, Severity } from './causes/define.ts';
import type { CauseAnswer } from './detect.ts';

type KeyedFinding = CauseAnswer<Finding> & { key: string };

/**
 * Gives each finding the key by which reports, baselines and incidents recognize it: its code, its subject, and what
 * distinguishes it from other findings of its cause. Duplicates are dropped.
 */
export function withKeys(findings: readonly CauseAnswer<Finding>[]): KeyedFinding[] {
  const keyBySentence = new Map<string, string>();
  const known = new Map<string, KeyedFinding>();
  for (const finding of findings) {
    const { cause, says, target, endpoint } = finding;
    const key = keyOf(finding);
    // Two targets on one server see the same fault of it, perhaps with other numbers.
    const before = known.get(key);
    const isSeenAgain = endpoint !== null && before !== undefined && before.target !== target;
    const sentence = JSON.stringify([cause.code, endpoint?.subject ?? target?.name, says.summary]);
    const same = isSeenAgain ? before : known.get(keyBySentence.get(sentence) ?? '');
    if (same !== undefined) {
      const [kept, other] = isSeenAgain && rank(finding) > rank(same) ? [finding, same] : [same, finding];
      known.set(same.key, { ...kept, key: same.key, says: withEditsOf(other.says, kept.says) });
      continue;
    }
    const unique = numbered(key, known);
    keyBySentence.set(sentence, unique);
    known.set(unique, { ...finding, key: unique });
  }
  return [...known.values()];
}

/** One fault may be written on several lines, such as one for each database. It is gone only if the fix changes all. */
function withEditsOf(other: Finding, kept: Finding): Finding {
  const [own, ...rest] = kept.remedies ?? [];
  const [more] = other.remedies ?? [];
  if (own?.edits === undefined || more?.edits === undefined) return kept;
  const { edits } = own;
  // A line that is added, such as a health check, is needed only once.
  const isNew = more.edits.every(
    (edit) => 'find' in edit && !edits.some(({ file, line }) => file === edit.file && line === edit.line),
  );
  if (!isNew) return kept;
  const steps = [...own.steps, ...more.steps.filter((step) => step.do === 'edit')];
  return { ...kept, remedies: [{ ...own, steps, edits: [...edits, ...more.edits] }, ...rest] };
}

const severities: readonly Severity[] = ['info', 'warning', 'error', 'critical'];
const rank = ({ cause, says }: CauseAnswer<Finding>): number => severities.indexOf(says.severity ?? cause.severity);

/** `auth/password-wrong | redis.example:6379 | redis://app:***@redis.example:6379/0` */
function keyOf({ cause, says, target, endpoint, isRead }: CauseAnswer<Finding>): string {
  const subjects = isRead ? subjectsInFiles(says) : [endpoint?.subject ?? target?.name];
  return keyText(cause.code, ...subjects, ...[says.which ?? []].flat());
}

/** The key of a finding about a server, for who expects it: code, server, and which of its things. */
export const keyText = (...parts: readonly (string | undefined)[]): string => parts.filter(Boolean).join(' | ');

/**
 * The finding's own subject, or else the first program that it cites, or its file; and the target that this leads to.
 */
function subjectsInFiles({ subject, where, evidence, target }: Finding): (string | undefined)[] {
  const program = evidence.flatMap((one) => (typeof one === 'object' && one.probe === 'program' ? one.subject : []))[0];
  return [subject ?? program ?? where?.[0]?.file, target];
}

/** Findings with the same key are numbered in the order of the files. */
function numbered(key: string, known: ReadonlyMap<string, unknown>): string {
  let unique = key;
  for (let count = 2; known.has(unique); count += 1) unique = `${key} | ${count}`;
  return unique;
}
