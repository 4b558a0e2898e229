import { errors, type RediscueError } from '../common/errors/errors.ts';
import { serverStateText } from '../facts/hosting/server-name.ts';
import type { Diagnosed } from './index.ts';
import type { Report } from './report/contract.ts';
import { logIn } from './report/links/unlinked.ts';
import { containersIn } from './report/text/container.ts';
import { doubtedApps, isAppUnknown, outOfReach } from './report/verdict/unproven.ts';

/** The error of a diagnosis that could check nothing. */
export async function whyUnchecked({ report, facts }: Diagnosed): Promise<RediscueError> {
  const { targets, notChecked } = report;
  if (isAppUnknown(report) || (containersIn(report)?.isNamed && targets.length === 0))
    return errors.appNotSeen({ why: notChecked[0]?.why ?? 'nothing was seen' });
  const [doubted] = [...doubtedApps(report), ...outOfReach(report)];
  const doubt = doubted && notChecked.find(({ kind, target }) => kind === 'target-access' && target === doubted.target);
  if (doubt) return errors.appNotSeen({ why: doubt.why });
  const log = logIn(report);
  if (log?.events.some(({ deploy, isRedis }) => deploy && isRedis))
    return errors.appNotSeen({ why: 'the error in its log is from before the last deploy' });
  // Without a target, its files could not be read in time.
  const reason = notChecked.find(
    ({ kind, target }) => targets.length === 0 || (kind !== undefined && targets.some(({ name }) => name === target)),
  );
  const { uncheckedServices } = await import('./judge/not-checked/outsiders.ts');
  const { projectView } = await import('./judge/view.ts');
  const [deployed] = reason === undefined ? uncheckedServices(projectView(facts)) : [];
  if (deployed !== undefined) return errors.nothingLookedAt({ why: deployed.why, isInCluster: false });
  // Without a target, nothing else in the message says what the reason is about.
  const about = targets.length === 0 && reason ? (reason.sentence ?? `${reason.what}: ${reason.why}`) : null;
  const why =
    about ?? reason?.why ?? (targets.length === 0 ? 'no file here names one' : 'this machine cannot reach it');
  // Servers could be contacted from here, so another place to run this wouldn't help.
  const isLate = (facts.outOfTime?.servers.length ?? 0) > 0 || facts.facts.some(({ probe }) => probe === 'ping');
  const isInCluster = facts.facts.some(({ probe }) => probe === 'appPods');
  const local = log?.platform ? undefined : onHost(report);
  return isLate ? errors.notAnswered({ why }) : errors.nothingLookedAt({ why, isInCluster, local });
}

/** The files may only describe a deployment, while the app is developed with its client's default address. */
function onHost({ running }: Report): string | undefined {
  const server = running?.servers.find(
    ({ runner, mode, port }) => runner !== 'container' && mode === 'server' && port === 6379,
  );
  return server && serverStateText(server);
}
