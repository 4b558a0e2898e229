import { readFileSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { join, relative, resolve } from 'node:path';
import type { Context } from '../common/command/context.ts';
import { errors } from '../common/errors/errors.ts';
import { decodeText } from '../common/files/text-file.ts';
import { withSlashes } from '../common/os/windows.ts';
import { loadConfig } from '../config/load.ts';
import type { Facts } from '../facts/index.ts';
import { readBaseline, writeBaseline } from './report/accepted/baseline.ts';
import { ignoredBy } from './report/accepted/ignored.ts';
import { suppressedBy } from './report/accepted/suppressed.ts';
import type { Finding, Report } from './report/contract.ts';
import { findingsIn } from './report/same-cause.ts';
import { withoutFindings } from './report/without-findings.ts';

export interface AuditRequest {
  /** One folder, or files and folders of the current one. Default: the current folder. */
  paths?: readonly string[];
  /** The file of findings to leave out. Default: that of rediscue.yaml. */
  baseline?: string | undefined;
  /** Writes all findings to this file. */
  writeBaseline?: string | undefined;
}

export interface Audited {
  report: Report;
  project: string;
  /** How many findings a baseline or a comment accepts. */
  accepted: number;
  /** Files that were asked for can't be read, so the report doesn't pass them. */
  hasUnread: boolean;
  /** The report after files have changed. */
  again(): Promise<Report>;
}

/** Checks the files of a project, without the findings that the project ignores or accepts. */
export async function auditProject(request: AuditRequest, context: Context): Promise<Audited> {
  const { project, only } = await placeOf(request.paths ?? [], context);
  const settings = (await loadConfig(project))?.settings.audit ?? {};
  const baseline =
    request.baseline === undefined
      ? settings.baseline && resolve(project, settings.baseline)
      : resolve(context.folder, request.baseline);
  // The baseline is written first, and then read.
  const isFirst = request.writeBaseline !== undefined && request.baseline === undefined;
  const acceptedBy = baseline === undefined || isFirst ? () => new Set<string>() : await readBaseline(baseline);
  const isIgnored = ignoredBy(settings.ignore ?? []);
  const isAsked = ({ where }: Finding) => (where[0] === undefined || !isIgnored(where[0].file)) && isIn(only, where);
  const isAccepted = suppressedBy((file) => textOf(join(project, file)));
  const auditNow = async () => {
    const { report, keepingApart, unread } = await audit(project, context.environment);
    const asked = withoutFindings(report, (finding) => !isAsked(finding));
    const open = withoutFindings(asked, isAccepted);
    const accepted = acceptedBy(open.findings);
    const kept = new Set(open.findings.flatMap(({ key }) => (accepted.has(key) ? [] : key)));
    const leftOut = new Set(report.findings.flatMap(({ key }) => (kept.has(key) ? [] : key)));
    // A root cause must neither name nor change what was accepted, and must not hide what is new.
    const isMixed = report.rootCauses.some((root) => root.also && findingsIn(root).some(({ key }) => leftOut.has(key)));
    const whole = isMixed ? keepingApart(leftOut) : report;
    const hasUnread = unread.some((file) => !isIgnored(file) && isIn(only, [{ file }]));
    return { asked, open, hasUnread, remaining: withoutFindings(whole, ({ key }) => leftOut.has(key)) };
  };
  const { asked, open, hasUnread, remaining } = await auditNow();
  if (request.writeBaseline !== undefined) await writeBaseline(resolve(context.folder, request.writeBaseline), open);
  const accepted = asked.findings.length - remaining.findings.length;
  return { report: remaining, project, accepted, hasUnread, again: async () => (await auditNow()).remaining };
}

/** Judges the files of a project alone: nothing is contacted. Throws when the folder cannot be read. */
export async function audit(
  project: string,
  environment: Readonly<Record<string, string | undefined>>,
): Promise<{ report: Report; facts: Facts; unread: string[]; keepingApart(keys: ReadonlySet<string>): Report }> {
  const started = performance.now();
  const [{ factsOfModel, filesIn, projectModel, readersFor, withLeftOut }, { verdictOn }] = await Promise.all([
    import('./targets/project/model.ts'),
    import('./verdict.ts'),
  ]);
  const files = filesIn(project, { environment });
  const model = projectModel(files, await readersFor(files.paths));
  const facts = factsOfModel(model, files);
  const unread = [
    ...model.problems.flatMap(({ place, isLeftOut, isRead }) => (isLeftOut && !isRead ? place.file : [])),
    ...files.unread,
  ];
  facts.notChecked = withLeftOut(facts.notChecked, files);
  facts.isCutShort ||= files.leftOut.length > 0;
  const keepingApart = (keys?: ReadonlySet<string>) =>
    verdictOn(facts, performance.now() - started, (file) => files.bytes(file), keys);
  return { report: keepingApart(), facts, unread, keepingApart };
}

/** Whether a finding is about one of the paths that were given; null: all of the project. */
const isIn = (only: readonly string[] | null, where: Finding['where']): boolean =>
  only === null ||
  where.some(({ file }) => only.some((path) => path === '' || file === path || file.startsWith(`${path}/`)));

/** One folder is the project; several paths, and files, are parts of the current folder. */
async function placeOf(
  paths: readonly string[],
  context: Context,
): Promise<{ project: string; only: string[] | null }> {
  const found = await Promise.all(
    paths.map(async (path) => {
      const at = resolve(context.folder, path);
      const kind = await stat(at).catch(() => null);
      if (kind === null) throw errors.noPath({ path });
      return { at, isFolder: kind.isDirectory() };
    }),
  );
  const [first] = found;
  if (first === undefined) return { project: context.folder, only: null };
  if (found.length === 1 && first.isFolder) return { project: first.at, only: null };
  const only = found.map(({ at }) => withSlashes(relative(context.folder, at)));
  const outside = only.find((path) => path.startsWith('..'));
  if (outside !== undefined) throw errors.noPath({ path: outside });
  return { project: context.folder, only };
}

function textOf(path: string): string | null {
  try {
    return decodeText(readFileSync(path));
  } catch {
    return null;
  }
}
