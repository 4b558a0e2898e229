import { isAbsolute, join } from 'node:path/posix';
import { jsonText } from '../../common/values/json.ts';
import type { FilePlace } from '../../facts/index.ts';
import { byHand, needed } from './by-hand.ts';
import type { Finding, Report, Severity } from './contract.ts';
import type { ManualEntry, Render } from './options.ts';
import { findingsIn } from './same-cause.ts';

const levels: Record<Severity, 'error' | 'warning' | 'note'> = {
  critical: 'error',
  error: 'error',
  warning: 'warning',
  info: 'note',
};
/** How code hosts rank results that concern safety (0 to 10). */
const ranks: Record<Severity, string> = { critical: '9.0', error: '7.0', warning: '4.0', info: '1.0' };

/** SARIF 2.1.0, for code hosts: each finding with its place; one without a file points at the target's declaration. */
export const renderSarif: Render = (report, { manual, within = '' }) => {
  const codes = [...new Set(report.findings.map(({ code }) => code))].toSorted();
  const [name = 'rediscue', version = '0'] = report.tool.split(' ');
  const log = {
    $schema: 'https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json',
    version: '2.1.0',
    runs: [
      {
        tool: {
          driver: {
            name,
            version,
            semanticVersion: version,
            rules: codes.map((code) => rule(report, code, manual?.(code) ?? null)),
          },
        },
        automationDetails: { id: 'rediscue/diagnose/' },
        columnKind: 'utf16CodeUnits',
        invocations: [
          {
            executionSuccessful: true,
            startTimeUtc: report.takenAt,
            endTimeUtc: new Date(Date.parse(report.takenAt) + report.durationMs).toISOString(),
            toolExecutionNotifications: report.notChecked.map(({ what, why }) => ({
              level: 'note',
              message: { text: `Not checked: ${what}: ${why}` },
            })),
          },
        ],
        results: report.findings.map((finding) => result(report, finding, codes.indexOf(finding.code), within)),
      },
    ],
  };
  return jsonText(log);
};

function rule(report: Report, code: string, entry: ManualEntry | null): object {
  const finding = report.findings.find((each) => each.code === code);
  const severity = finding?.severity ?? 'warning';
  return {
    id: code,
    shortDescription: { text: entry?.title ?? finding?.summary ?? code },
    ...(entry !== null && { fullDescription: { text: entry.meaning }, help: { text: entry.advice } }),
    defaultConfiguration: { level: levels[severity] },
    properties: {
      tags: [code.slice(0, code.indexOf('/'))],
      ...(code.startsWith('security/') && { 'security-severity': ranks[severity] }),
    },
  };
}

function result(report: Report, finding: Finding, ruleIndex: number, within: string): object {
  const root = report.rootCauses.find((each) => findingsIn(each).some(({ key }) => key === finding.key));
  const declared = report.targets.find(({ name }) => name === finding.target)?.declaredIn ?? [];
  const places = finding.where.length > 0 ? finding.where : declared.slice(0, 1);
  const fixes = (root?.remedies ?? []).map((remedy) =>
    [`${remedy.title} (${remedy.risk})`, ...byHand(remedy), ...needed(remedy), ...remedy.commands].join('\n  '),
  );
  return {
    ruleId: finding.code,
    ruleIndex,
    level: levels[finding.severity],
    kind: 'fail',
    message: {
      text: [
        finding.summary,
        ...(root?.question ? [root.question.text] : []),
        ...(fixes.length > 0 ? ['Fix:', ...fixes] : []),
      ].join('\n'),
    },
    locations: locations(places, finding.target, within),
    partialFingerprints: { 'rediscueFinding/v2': finding.key },
    properties: {
      severity: finding.severity,
      basis: finding.basis,
      explainedBy: finding.explainedBy,
      evidence: finding.evidence,
    },
  };
}

/**
 * Places in files. GitHub refuses a whole log for one result without a file and a line: what is in no file gets a path
 * with the target's name.
 */
function locations(places: readonly FilePlace[], target: string | null, within: string): object[] {
  const logical = target === null ? {} : { logicalLocations: [{ fullyQualifiedName: target, kind: 'resource' }] };
  const nowhere = { uri: (target ?? 'this-machine').replace(/^[a-z]+:\/\/(?:[^@]*@)?/, '').replace(/[^\w.-]+/g, '_') };
  if (places.length === 0)
    return [{ physicalLocation: { artifactLocation: nowhere, region: { startLine: 1 } }, ...logical }];
  return places.map(({ file, line = 1, column }) => ({
    physicalLocation: {
      artifactLocation: { uri: uri(file, within) },
      region: { startLine: line, ...(column !== undefined && { startColumn: column }) },
    },
    ...logical,
  }));
}

/** A path as the reference that SARIF wants: relative ones begin at the root of the repository. */
function uri(file: string, within: string): string {
  const path = file.replaceAll('\\', '/');
  const encoded = (isAbsolute(path) ? path : join(within, path)).split('/').map(encodeURIComponent).join('/');
  return encoded.startsWith('/') ? `file://${encoded}` : encoded;
}
