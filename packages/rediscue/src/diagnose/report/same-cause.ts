import { place } from '../../common/text/layout.ts';
import { showsValue } from '../../common/text/shown-value.ts';
import type { Report, RootCause } from './contract.ts';
import { isDeadEnd } from './offer.ts';

/** One item on the screen: a cause, and the other servers or files that have it too. */
export interface CauseItem {
  root: RootCause;
  others: { root: RootCause; name: string }[];
}

/** The findings that a root cause stands for. */
export const findingsIn = ({ key, target, also = [] }: RootCause): NonNullable<RootCause['also']> => [
  { key, target },
  ...also,
];

/** The fix that a person should try first: one that changes something, and can be done. */
export const firstFix = ({ remedies }: Pick<RootCause, 'remedies'>): RootCause['remedies'][number] | undefined =>
  remedies.find((fix) => fix.changes && !isDeadEnd(fix)) ?? remedies.find(({ changes }) => changes) ?? remedies[0];

/** The files that its first fix changes. */
export function filesToEdit(root: Pick<RootCause, 'remedies'>): string[] {
  const { places = [], edits = [] } = firstFix(root) ?? {};
  return [...places, ...edits].map(({ file }) => file);
}

/** Several servers with the same cause and the same first fix become one item. */
export function itemsOf(report: Report, roots: readonly RootCause[]): CauseItem[] {
  const items: (CauseItem & { key: string; names: Set<string> })[] = [];
  for (const root of roots) {
    const name = nameOf(report, root);
    // Two databases of one server are two targets, with the same warnings about that server.
    if (root.severity === 'warning' && items.some((item) => isRepeated(item, root, name))) continue;
    const key = JSON.stringify([root.code, root.severity, withoutAddress(firstFix(root)?.title), root.question?.text]);
    // Two causes on one server are two things to fix.
    const same = name === null ? undefined : items.find((item) => item.key === key && !item.names.has(name));
    if (name === null || same === undefined) items.push({ root, others: [], key, names: new Set(name ? [name] : []) });
    else {
      same.others.push({ root, name });
      same.names.add(name);
    }
  }
  return items;
}

const isRepeated = (item: CauseItem & { names: Set<string> }, root: RootCause, name: string | null): boolean =>
  name !== null &&
  item.names.has(name) &&
  [item, ...item.others].some((each) => each.root.code === root.code && each.root.summary === root.summary);

const withoutAddress = (title = ''): string => title.replace(/\S+:\d+/g, '');

/**
 * The name that distinguishes a cause from the same one elsewhere: the server in its sentence, or else its place in a
 * file.
 */
function nameOf({ evidence }: Report, { evidence: ids, summary, where: [first], target }: RootCause): string | null {
  const cited = evidence.filter(({ id }) => ids.includes(id)).map(({ subject }) => subject);
  return cited.find((subject) => showsValue(summary, subject)) ?? (first ? place(first) : target);
}
