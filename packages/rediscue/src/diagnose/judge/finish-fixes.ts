// What happens to a cause's fixes before anybody sees them.
import type { Action } from './actions/action.ts';
import { inOrder } from './actions/order.ts';
import { withFoundSettings } from './causes/app/settings/fixes.ts';
import type { Cause, EndpointView } from './causes/define.ts';
import { sparingOwnReplicas } from './causes/fixes/full-replicas.ts';
import { guardLockouts } from './causes/fixes/lockouts.ts';
import { newestCopyFirst } from './causes/fixes/newest-copy.ts';
import { forMac } from './causes/fixes/on-mac.ts';
import { forWindows } from './causes/fixes/on-windows.ts';
import { withProjectsLogin } from './causes/fixes/projects-login.ts';
import { withPossibleRunbook } from './causes/fixes/runbook-needs.ts';
import { runnersWay } from './causes/fixes/runners/index.ts';
import type { FixScope } from './causes/fixes/runners/runner.ts';
import { withWholeStart } from './causes/fixes/whole-start.ts';
import { keepingSkippedLog } from './causes/persistence/skipped-log.ts';
import { withoutIntrudersFile } from './causes/security/save-place.ts';
import { reloadingServices, startingFailedApps } from './restart-apps.ts';

export interface FindingScope extends FixScope {
  cause: Cause;
  /** Null: the finding is about a target or the project. */
  endpoint: EndpointView | null;
  /** The server fails its apps. */
  isCritical: boolean;
  /** Of the machine where the fixes are pasted. Causes write them for Linux. */
  platform: string | undefined;
}

type Pass = (fixes: readonly Action[], scope: FindingScope) => readonly Action[];

const each =
  (change: (action: Action, scope: FindingScope) => Action): Pass =>
  (fixes, scope) =>
    fixes.map((action) => change(action, scope));

const forServer =
  (change: (at: EndpointView, cause: Cause, fixes: readonly Action[]) => readonly Action[]): Pass =>
  (fixes, { endpoint, cause }) =>
    endpoint ? change(endpoint, cause, fixes) : fixes;

/** In this order: what protects data, what makes a fix whole, how its runner does it, and how it is pasted. */
const passes: Readonly<Record<string, Pass>> = {
  "write no intruder's file": forServer(withoutIntrudersFile),
  'start no empty primary over its replicas': forServer(sparingOwnReplicas),
  'offer the newest copy first': forServer(newestCopyFirst),
  'start a server with all its data and users': forServer((at, _, fixes) =>
    fixes.map((one) => withWholeStart(at, one)),
  ),
  'replace no append-only file that was never loaded': (fixes, { servers }) => keepingSkippedLog(fixes, servers),
  "restore with the project's password": each((action, { target }) =>
    target ? withProjectsLogin(action, target) : action,
  ),
  'correct every setting with the same value': each((action, { project }) => withFoundSettings(action, project)),
  'do it as its runner does': each(runnersWay),
  'lock no client out without a guard': (fixes, { servers }) => guardLockouts(fixes, servers),
  'name only a runbook that can run here': each((action, { servers }) => withPossibleRunbook(action, servers)),
  'restart the services whose settings change': each((action, { project }) => reloadingServices(action, project)),
  'start the apps that have given up': each((action, { endpoint, isCritical }) =>
    endpoint && isCritical ? startingFailedApps(action, endpoint.target) : action,
  ),
  'make all changes first, then restart each thing once': each((action) => ({
    ...action,
    steps: inOrder(action.steps),
  })),
  "use this machine's programs": (fixes, { platform, servers }) => {
    if (platform === 'darwin') return forMac(fixes, servers);
    return platform === 'win32' ? forWindows(fixes) : fixes;
  },
};

export const finishFixes = (fixes: readonly Action[], scope: FindingScope): Action[] => [
  ...Object.values(passes).reduce((all, pass) => pass(all, scope), fixes),
];
