import type { Link } from '../../../facts/diagnosis/link.ts';
import type { Report } from '../contract.ts';
import { strangeError } from '../links/unlinked.ts';
import { isAppUnknown } from './unproven.ts';

/** Healthy, a problem, no Redis is named, nothing could be checked. */
export type ExitCode = 0 | 1 | 2 | 3;

/** What decides the exit code besides the report. */
export interface Circumstances {
  /** As `--fail-on`. */
  failOn?: string | undefined;
  /** The report is the answer also if no server was checked: in an audit, and for saved facts. */
  needsNoServer?: boolean;
  /** An audit couldn't read a file, which may have a fault. */
  hasUnreadFile?: boolean;
  /** Nothing names a Redis, so the report is about what runs on this machine. */
  missing?: { isInProject: boolean } | undefined;
  /** The report is from after `--fix`. `isLoaded`: the changed files have reached all that reads them. */
  fix?: { isLoaded: boolean };
}

const severities = ['critical', 'error', 'warning', 'info'];

/** The exit code of `diagnose` and `audit`. It is the same in every format. */
export function decideExitCode(report: Report, circumstances: Circumstances = {}): ExitCode {
  const { failOn = 'error', needsNoServer, hasUnreadFile, missing, fix } = circumstances;
  if (missing && !(missing.isInProject ? hasOwnApp(report) : speaksForMachine(report))) return 2;
  // A fix of files needs no server. But an app that was run again has to show that it helped.
  const needsCheck = fix ? isAppUnknown(report) : !needsNoServer;
  if (report.status === 'unknown' && needsCheck) return 3;
  if (failOn === 'never') return 0;
  const isBad = report.rootCauses.some(({ severity }) => severities.indexOf(severity) <= severities.indexOf(failOn));
  // A Redis that the app can't use is bad, even if no cause was found.
  if (isBad || report.status === 'down' || fix?.isLoaded === false) return 1;
  return hasUnreadFile ? 3 : 0;
}

const listRunningApps = ({ links = [] }: Report): Link[] =>
  links.filter(({ app, isRunning }) => app !== null && isRunning);

/** Without an app of its own, a stranger's healthy Redis must not turn a project green, nor a broken one red. */
const hasOwnApp = (report: Report): boolean =>
  report.status !== 'unknown' && listRunningApps(report).some(({ isOfProject }) => isOfProject);

function speaksForMachine(report: Report): boolean {
  if (report.status === 'down' || report.status === 'degraded') return true;
  // An app that logs an error about Redis was seen too, although it has no link.
  const isAppSeen =
    listRunningApps(report).some(({ state }) => state === 'works') || strangeError(report)?.app?.state === 'running';
  return report.status === 'healthy' && isAppSeen;
}
