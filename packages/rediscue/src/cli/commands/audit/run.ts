import { readFileSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { join, relative, resolve } from 'node:path';
import { errors } from '../../../common/errors.ts';
import { plural } from '../../../common/text/layout.ts';
import { loadConfig } from '../../../config/load.ts';
import { audit } from '../../../diagnose/audit.ts';
import type { Finding } from '../../../diagnose/report/contract.ts';
import { withoutFindings } from '../../../diagnose/report/without-findings.ts';
import type { Call, Outcome, World } from '../../command.ts';
import { repeatedCall } from '../../repeated-call.ts';
import { fixAndShow, formatOf, showReport } from '../../show-report.ts';
import { readBaseline, writeBaseline } from './baseline.ts';
import { ignoredBy } from './ignored.ts';
import type { options as known } from './options.ts';
import { suppressedBy } from './suppressed.ts';

/** Audits one folder, or of the current one what the paths name. */
export async function runAudit(call: Call<typeof known>, world: World): Promise<Outcome> {
  const paths = call.arguments;
  formatOf(call.options);
  const { project, only } = await placeOf(paths, world);
  const options = { ...call.options, again: repeatedCall('audit', call), folder: project };
  const settings = (await loadConfig(project))?.settings.audit ?? {};
  const baseline =
    options.baseline === undefined
      ? settings.baseline && resolve(project, settings.baseline)
      : resolve(world.folder, options.baseline);
  // What the file names is written first, and then read.
  const isFirst = options['write-baseline'] !== undefined && options.baseline === undefined;
  const acceptedBy = baseline === undefined || isFirst ? () => new Set<string>() : await readBaseline(baseline);
  const isIgnored = ignoredBy(settings.ignore ?? []);
  const isAsked = ({ where }: Finding) => (where[0] === undefined || !isIgnored(where[0].file)) && isIn(only, where);
  const isAccepted = suppressedBy((file) => textOf(join(project, file)));
  const auditNow = async () => {
    const { report } = await audit(project, world.environment);
    const asked = withoutFindings(report, (finding) => !isAsked(finding));
    const open = withoutFindings(asked, isAccepted);
    const accepted = acceptedBy(open.findings);
    return { asked, open, remaining: withoutFindings(open, ({ key }) => accepted.has(key)) };
  };
  const { asked, open, remaining } = await auditNow();
  const notes: string[] = [];
  if (options['write-baseline'] !== undefined) {
    await writeBaseline(resolve(world.folder, options['write-baseline']), open);
    notes.push(`Baseline saved in ${options['write-baseline']}`);
  }
  const leftOut = asked.findings.length - remaining.findings.length;
  if (leftOut > 0) notes.push(`${plural(leftOut, 'finding')} left out: accepted in a baseline or a comment`);
  const { manual } = await import('../../../diagnose/verdict.ts');
  if (!options.fix) return showReport(remaining, options, world, manual, notes);
  return fixAndShow(remaining, project, options, world, manual, async () => (await auditNow()).remaining);
}

/** Whether a finding is about one of the paths that were given; null: all of the project. */
const isIn = (only: readonly string[] | null, where: Finding['where']): boolean =>
  only === null ||
  where.some(({ file }) => only.some((path) => path === '' || file === path || file.startsWith(`${path}/`)));

/** One folder is the project; several paths, and files, are parts of the current folder. */
async function placeOf(paths: readonly string[], world: World): Promise<{ project: string; only: string[] | null }> {
  const found = await Promise.all(
    paths.map(async (path) => {
      const at = resolve(world.folder, path);
      const kind = await stat(at).catch(() => null);
      if (kind === null) throw errors.noPath({ path });
      return { at, isFolder: kind.isDirectory() };
    }),
  );
  const [first] = found;
  if (first === undefined) return { project: world.folder, only: null };
  if (found.length === 1 && first.isFolder) return { project: first.at, only: null };
  const only = found.map(({ at }) => relative(world.folder, at));
  const outside = only.find((path) => path.startsWith('..'));
  if (outside !== undefined) throw errors.noPath({ path: outside });
  return { project: world.folder, only };
}

function textOf(path: string): string | null {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return null;
  }
}
