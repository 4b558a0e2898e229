import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { Context } from '../../common/command/context.ts';
import { bytesOf } from '../../common/files/bytes-of.ts';
import { serverImageOf } from '../../common/redis/server-images.ts';
import type { Edit } from '../../diagnose/judge/actions/action.ts';
import { collide, edited } from '../../diagnose/judge/actions/edit.ts';
import { isSerious } from '../../diagnose/judge/causes/traits.ts';
import type { Report, RootCause } from '../../diagnose/report/contract.ts';
import { type ChangedService, type ComposeModel, composeModelIn, noServices } from './compose-model.ts';
import { guardPorts } from './ports-in-use.ts';
import { sharedValue } from './shared-value.ts';
import { type Unwritable, unwritableOf, unwritableText } from './unwritable.ts';

/** The content of a file now, and after the fix. */
export interface FileChange {
  file: string;
  before: Buffer;
  after: Buffer;
  /** The edits that lead from `before` to `after`. */
  edits: Edit[];
}

export interface FixPlan {
  changes: FileChange[];
  /** Root causes that the changes are for. */
  causes: RootCause[];
  /** The compose services that get other settings. */
  services: ChangedService[];
  /** What changes for other machines, a sentence each. */
  warnings: string[];
  /** Serious root causes without a known exact change, or whose lines have changed since they were read. */
  left: { code: string; why: string }[];
  /** The first file that is left because this user can't change it. */
  unwritable?: Unwritable;
}

/** The first fix that knows its edits. */
export const exactFix = ({ remedies }: RootCause): RootCause['remedies'][number] | undefined =>
  remedies.find(({ edits = [] }) => edits.length > 0);

function whyInexact({ remedies, question }: RootCause): string {
  if (question?.edits.length) return 'only you can answer its question, in a terminal';
  return remedies[0]?.risk === 'destructive' ? 'its fix can delete data' : 'the exact change is not known';
}

/** The plan for the project in this folder. */
export async function planIn(report: Report, folder: string, environment: Context['environment']): Promise<FixPlan> {
  const hasEdits = report.rootCauses.some(exactFix);
  const compose = hasEdits ? await composeModelIn(folder, environment, report) : noServices;
  return planOf(
    report,
    (file) => bytesOf(join(folder, file)),
    compose,
    (edits) => unwritableOf(edits, folder),
    await guardPorts(report),
  );
}

/**
 * The first remedy with exact changes of each root cause, laid over the files. `read` gives a file's bytes, null for
 * none.
 */
export function planOf(
  report: Report,
  read: (file: string) => Buffer | null,
  compose: ComposeModel,
  unwritableIn: (edits: readonly Edit[]) => Unwritable | null = () => null,
  objectionTo: (edits: readonly Edit[]) => string | null = () => null,
): FixPlan {
  const files = new Map<string, FileChange>();
  const plan: FixPlan = { changes: [], causes: [], services: [], warnings: [], left: [] };
  // Two findings may ask for the same edit.
  const made: Edit[] = [];
  // During an outage, the report only counts its warnings. Their fixes may replace Redis, or close a port in use.
  const isOutage = report.look === 'live' && report.rootCauses.some(isSerious);
  for (const root of compose.forAllReaders(report).rootCauses.filter((each) => !isOutage || isSerious(each))) {
    const edits = exactFix(root)?.edits?.filter((edit) => !made.some((each) => isDeepStrictEqual(each, edit)));
    if (edits === undefined) {
      const why = whyInexact(root);
      if (isSerious(root)) plan.left.push({ code: root.code, why });
      continue;
    }
    // Two fixes of one line may be alternatives. The next diagnosis shows whether the second is still needed.
    if (edits.some((edit) => made.some((each) => collide(each, edit)))) continue;
    const drafts = objectionTo(edits) ?? drafted(edits, files, read, compose);
    if (typeof drafts === 'string') {
      plan.left.push({ code: root.code, why: drafts });
      continue;
    }
    const unwritable = unwritableIn(edits);
    if (unwritable !== null) {
      plan.left.push({ code: root.code, why: unwritableText(unwritable) });
      plan.unwritable ??= unwritable;
      continue;
    }
    for (const [file, draft] of drafts) files.set(file, draft);
    made.push(...edits);
    plan.causes.push(root);
  }
  plan.services = compose.changedBy(made);
  plan.warnings = [...compose.warningsOf(made), ...(report.look === 'files' ? newContainers(plan.services) : [])];
  plan.changes = [...files.values()].filter(({ before, after }) => !before.equals(after));
  return plan;
}

/** Files alone don't show whether a Redis runs, so no fix has the step that loads the change. */
const newContainers = (services: FixPlan['services']): string[] =>
  services.some(({ program }) => serverImageOf(program.image?.value ?? '') !== null)
    ? ['If Redis is running, apply this with `rediscue run recreate-container`. `docker compose up` may lose its data.']
    : [];

/** The files that these edits change, after the earlier changes; otherwise a clause that says why they can't. */
function drafted(
  edits: readonly Edit[],
  earlier: ReadonlyMap<string, FileChange>,
  read: (file: string) => Buffer | null,
  compose: ComposeModel,
): Map<string, FileChange> | string {
  const drafts = new Map<string, FileChange>();
  for (const edit of edits) {
    const { file } = edit;
    const draft = drafts.get(file) ?? earlier.get(file) ?? unchanged(file, read(file));
    if (draft === null) return `${file} cannot be read`;
    const own = { ...edit, line: movedLine(edit.line, draft.edits) };
    const after = sharedValue(edit, read, compose) ?? edited(draft.after, own);
    if (typeof after === 'string') return after;
    drafts.set(file, { ...draft, after, edits: [...draft.edits, own] });
  }
  return drafts;
}

/** The report with the edits that `--fix` would make. Where it would refuse, the fix says why. */
export async function withoutRefused(
  report: Report,
  folder: string,
  environment: Context['environment'],
): Promise<Report> {
  const compose = await composeModelIn(folder, environment, report);
  const refusal = (edits: readonly Edit[] = []): string | null => {
    const drafts = drafted(edits, new Map(), (file) => bytesOf(join(folder, file)), compose);
    if (typeof drafts === 'string') return drafts;
    const unwritable = unwritableOf(edits, folder);
    return unwritable && unwritableText(unwritable);
  };
  const offered = (root: RootCause): RootCause => {
    const { question, remedies } = root;
    const first = exactFix(root);
    const why = refusal(first?.edits);
    const byHand = (remedy: RootCause['remedies'][number]) => {
      const { edits: _, ...rest } = remedy;
      return remedy === first
        ? { ...rest, title: `${rest.title.replace(/[.:]$/, '')}. Do this by hand: ${why}` }
        : rest;
    };
    return {
      ...root,
      ...(why !== null && { remedies: remedies.map(byHand) }),
      ...(question !== undefined && refusal(question.edits) !== null && { question: { ...question, edits: [] } }),
    };
  };
  return { ...report, rootCauses: compose.forAllReaders(report).rootCauses.map(offered) };
}

/** The report, in which `--fix` has nothing to do for these problems. */
export const withoutEdits = (report: Report, problems: readonly { key: string }[]): Report => ({
  ...report,
  rootCauses: report.rootCauses.map((root) =>
    problems.some(({ key }) => key === root.key)
      ? { ...root, remedies: root.remedies.map(({ edits: _, ...byHand }) => byHand) }
      : root,
  ),
});

/** Where a line of the old file is after these edits: what is inserted above moves it. */
const movedLine = (line: number, edits: readonly Edit[]): number =>
  edits.reduce((now, edit) => ('insertBelow' in edit && edit.line < now ? now + 1 : now), line);

const unchanged = (file: string, bytes: Buffer | null): FileChange | null =>
  bytes === null ? null : { file, before: bytes, after: bytes, edits: [] };
