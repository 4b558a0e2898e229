import type { Facts, FilePlace } from '../../../facts/index.ts';
import { writtenAt } from '../../../facts/targets/source-name.ts';
import type { Action } from '../../judge/actions/action.ts';
import { appState } from '../../judge/app-state.ts';
import { worded } from '../../judge/basis.ts';
import type { Judgement } from '../../judge/index.ts';
import { isOfWatchedApp, type JudgedFinding } from '../../judge/judged-finding.ts';
import { linkedApps } from '../../judge/links/apps.ts';
import { wasLookedAt } from '../../judge/unusable.ts';
import type { Report, RootCause } from '../contract.ts';
import { withClientNames } from './client-names.ts';
import { changesFirst, type ReadFile, reportedFixes, withOwnTools } from './fixes.ts';
import { reportedHarm } from './harm.ts';
import { oneForEachMistake } from './same-mistake.ts';

/** The judgement in the words of the contract. */
export function toReport(
  { project, links, status, roots, findings, harm, notChecked, unanswered }: Judgement,
  facts: Facts,
  durationMs: number,
  read?: ReadFile,
  /** Keys of findings that get a root cause of their own, because the caller leaves them out. */
  apart?: ReadonlySet<string>,
): Report {
  // A fault of the connection is fixed where the address is declared: a person begins there.
  const sources = new Map(project.targets.map(({ name, declared }) => [name, declared?.sources ?? []]));
  const where = (finding: JudgedFinding): FilePlace[] => {
    const own = finding.found.where ?? [];
    const isConnection = finding.isEntry && finding.target !== null && /^(network|tls|auth)\//.test(finding.cause.code);
    if (own.length > 0 || !isConnection) return own;
    return (sources.get(finding.target ?? '') ?? []).flatMap((source) => writtenAt(source).place ?? []).slice(0, 1);
  };
  const named = withClientNames(linkedApps(project));
  const summaryOf = ({ found, basis }: JudgedFinding): string => worded(named(found.summary), basis);
  const shown = (fixes: readonly Action[]) => withOwnTools(reportedFixes(fixes, read, facts.usesSudo), facts);
  const reported = ({ finding, severity, chain }: Judgement['roots'][number]): RootCause => ({
    key: finding.key,
    code: finding.cause.code,
    severity,
    basis: finding.basis,
    target: finding.target,
    summary: summaryOf(finding),
    where: withAppPlaces(where(finding), chain),
    chain: chain.map((link) => ({
      code: link.cause.code,
      why: link.found.why === undefined ? summaryOf(link) : named(link.found.why),
      ...(link.found.quote !== undefined && { quote: link.found.quote }),
      evidence: link.evidence,
    })),
    evidence: finding.evidence,
    ...(finding.found.queue && { queue: { name: finding.found.queue.name, group: finding.found.queue.group } }),
    ...(finding.found.isUrgent && { isUrgent: true as const }),
    ...(finding.found.likely && { likely: [...finding.found.likely] }),
    ...(finding.found.sides && { sides: finding.found.sides }),
    remedies: shown(finding.found.remedies ?? []),
    ...(finding.found.question && { question: finding.found.question }),
  });
  const running = project.machine.get('survey');
  return {
    schema: 1,
    tool: facts.tool,
    takenAt: facts.takenAt,
    status,
    ...appState(project, findings),
    ...(facts.look === 'live' && { links }),
    durationMs: Math.round(durationMs),
    look: facts.look,
    budgetMs: facts.budgetMs,
    targets: project.targets.map((target) => ({
      name: target.name,
      declaredIn: (sources.get(target.name) ?? []).flatMap(({ place }) => place ?? []),
      looked: wasLookedAt(target) && !unanswered.includes(target.name),
    })),
    ...(running && { running: { ...running, apps: project.machine.get('apps')?.apps ?? [] } }),
    rootCauses: oneForEachMistake(
      distinct(roots).map((each) => ({
        root: reported(each),
        mistake: apart?.has(each.finding.key) ? undefined : each.finding.found.mistake,
        actions: changesFirst(each.finding.found.remedies ?? []),
      })),
      (action) => shown([action])[0]?.commands ?? [],
    ),
    findings: findings.map(({ finding, explainedBy }) => ({
      key: finding.key,
      code: finding.cause.code,
      severity: finding.severity,
      basis: finding.basis,
      target: finding.target,
      summary: summaryOf(finding),
      where: where(finding),
      evidence: finding.evidence,
      explainedBy: explainedBy?.cause.code ?? null,
    })),
    ...(harm.length > 0 && {
      harm: harm.map((line) => reportedHarm(line, facts)).map((line) => ({ ...line, summary: named(line.summary) })),
    }),
    evidence: facts.facts.map(({ id, probe, subject, target, at, durationMs: took, data }) => ({
      id,
      probe,
      subject,
      target,
      at,
      durationMs: took,
      data,
    })),
    notChecked,
    ...(facts.isCutShort && { isCutShort: true }),
  };
}

/** A cause also names the lines where a watched app ran into it. */
function withAppPlaces(own: FilePlace[], chain: readonly JudgedFinding[]): FilePlace[] {
  const ofApp = chain.filter(isOfWatchedApp).flatMap(({ found }) => found.where ?? []);
  if (ofApp.length === 0) return own;
  const all = [...own, ...ofApp];
  return all.filter(
    (place, index) => all.findIndex(({ file, line }) => file === place.file && line === place.line) === index,
  );
}

/** One switch for several targets is one thing to do: it is reported once. */
function distinct(roots: Judgement['roots']): Judgement['roots'] {
  const seen = new Set<string>();
  return roots.filter(({ finding: { cause, found } }) => {
    if (!found.where?.length) return true;
    const key = JSON.stringify([cause.code, found.summary, found.where[0]]);
    return !seen.has(key) && seen.add(key);
  });
}
