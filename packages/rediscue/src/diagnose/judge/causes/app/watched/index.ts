import { hiddenByCache } from '../../config/cached-settings.ts';
import type { ProjectView } from '../../define.ts';
import { noAddress, otherAddress, otherFamily, ownContainer } from './addresses.ts';
import { type AppFinding, type Attempt, attemptsOf } from './attempts.ts';
import { prefixedChannels } from './channels.ts';
import { closedClients, leakedClients } from './clients.ts';
import { connectionError, refusals } from './errors.ts';
import { flushedJobs, splitQueues, strandedJobs } from './jobs.ts';
import { noPassword, otherLogin, otherScheme } from './logins.ts';
import { lostConnections } from './lost.ts';

/** Ways in which an app differs from its settings. The first that fits explains all errors of a connection. */
const rules = [noAddress, otherFamily, otherAddress, ownContainer, otherScheme, noPassword, otherLogin];

function findingsOf(attempt: Attempt): AppFinding[] {
  // Old cached settings are no mistake of the client.
  const isCached = attempt.target !== undefined && hiddenByCache(attempt.target) !== undefined;
  const mistake = (isCached ? [] : rules).map((rule) => rule(attempt)).find((finding) => finding !== null);
  if (mistake) return [mistake, ...lostConnections(attempt)];
  const failed = connectionError(attempt);
  return failed === null ? [...refusals(attempt), ...lostConnections(attempt)] : [failed];
}

/** Every cause asks for them. */
const known = new WeakMap<ProjectView, AppFinding[]>();

/** All that a watched app shows, under the codes of many causes. It doesn't matter how the app was seen. */
export function appFindings(project: ProjectView): AppFinding[] {
  return known.getOrInsertComputed(project, () => judged(project));
}

function judged(project: ProjectView): AppFinding[] {
  const leaks = leakedClients(project);
  const isLeak = ({ connection }: Attempt) =>
    leaks.some(({ client, isAppsOwn }) => isAppsOwn && client === connection.client);
  const all = [
    ...attemptsOf(project)
      .filter((attempt) => !isLeak(attempt))
      .flatMap(findingsOf),
    ...closedClients(project),
    ...flushedJobs(project),
    ...splitQueues(project),
    ...prefixedChannels(project),
    ...strandedJobs(project),
    ...leaks.map(({ client: _, ...leak }) => leak),
  ];
  const keys = all.map(({ code, which }) => JSON.stringify([code, which]));
  return all.filter((_, index) => keys.indexOf(keys[index] ?? '') === index);
}
