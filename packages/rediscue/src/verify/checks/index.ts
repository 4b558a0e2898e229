import type { VerifySettings } from '../../config/schema/index.ts';
import { categories } from '../category.ts';
import type { VerifyCheck } from '../check.ts';
import { ownChecks } from '../own-checks.ts';
import cache from './client/cache.ts';
import failover from './client/failover.ts';
import load from './client/load.ts';
import operations from './client/operations.ts';
import sessions from './client/sessions.ts';
import browser from './end-to-end/browser.ts';
import readiness from './end-to-end/readiness.ts';
import users from './end-to-end/users.ts';
import authentication from './foundation/authentication.ts';
import connectivity from './foundation/connectivity.ts';
import connector from './foundation/connector.ts';
import instance from './foundation/instance.ts';
import encryption from './network/encryption.ts';
import firewall from './network/firewall.ts';
import integration from './network/integration.ts';
import latency from './network/latency.ts';
import route from './network/route.ts';
import alert from './observability/alert.ts';
import metrics from './observability/metrics.ts';
import persistence from './persistence.ts';
import soak from './soak.ts';

/** In the order in which they run. */
const checks: readonly VerifyCheck[] = [
  instance,
  connector,
  connectivity,
  authentication,
  route,
  integration,
  firewall,
  encryption,
  latency,
  operations,
  sessions,
  cache,
  failover,
  load,
  readiness,
  browser,
  users,
  metrics,
  alert,
  persistence,
  soak,
];

/** With the project's own, each at the end of its category. */
export const checksFor = (settings: VerifySettings): readonly VerifyCheck[] => {
  const own = ownChecks(settings);
  return categories.flatMap((category) => [...checks, ...own].filter((check) => check.category === category));
};
