import type { Evidence, RootCause } from '../../diagnose/report/contract.ts';
import { statusWith } from '../../diagnose/report/status.ts';
import type { FactData } from '../../facts/index.ts';
import type { Member } from '../agent/members.ts';
import type { Diagnosis } from '../incidents/index.ts';

/** Facts that are compared over time, and differ from server to server. */
const ofServer: ReadonlySet<string> = new Set(['info', 'config', 'acl']);

/**
 * A diagnosis takes a proxy for a server. So what it read there is given to the primary that answered. If nothing
 * answered, its causes are left out: the probes show whether the proxy or the primary has failed.
 */
export function withoutProxies(diagnosis: Diagnosis, members: readonly Member[]): Diagnosis {
  const proxies = members.filter(({ planned }) => planned.proxyOf !== undefined);
  if (proxies.length === 0) return diagnosis;
  const { report } = diagnosis;
  const addresses = new Set(proxies.map(({ planned }) => planned.subject.instance));
  const atProxies = report.evidence.filter(({ subject }) => addresses.has(subject));
  const runIds = new Map(atProxies.flatMap((fact) => (fact.probe === 'info' ? runIdIn(fact) : [])));
  const evidence = report.evidence.map((fact) => {
    const runId = ofServer.has(fact.probe) ? runIds.get(fact.subject) : undefined;
    const server = runId && members.find(({ last }) => last?.runId === runId);
    return server ? { ...fact, subject: server.planned.subject.instance } : fact;
  });
  const unanswered = new Set(atProxies.filter(({ subject }) => !runIds.has(subject)).map(({ id }) => id));
  // A diagnosis of the Sentinels may find a dead proxy too. Its probe reports that already.
  const isFailing = proxies.some(({ last }) => last?.isUp === false);
  const isAboutProxy = ({ code, evidence: ids }: Pick<RootCause, 'code' | 'evidence'>) =>
    ids.some((id) => unanswered.has(id)) || (isFailing && code === 'network/proxy-down');
  const rootCauses = report.rootCauses.filter((each) => !isAboutProxy(each));
  const findings = report.findings.filter((each) => !isAboutProxy(each));
  const left = statusWith(rootCauses);
  const ofRest = left === 'healthy' ? 'unknown' : left;
  const status = rootCauses.length === report.rootCauses.length ? report.status : ofRest;
  return { ...diagnosis, report: { ...report, evidence, rootCauses, findings, status } };
}

function runIdIn({ subject, data }: Evidence): [string, string][] {
  const info = data as FactData<'info'>;
  return info.state === 'ok' && info.value.run_id ? [[subject, info.value.run_id]] : [];
}
