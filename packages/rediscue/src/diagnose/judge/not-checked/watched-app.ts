import { milliseconds, plural } from '../../../common/text/layout.ts';
import {
  connectionAddress,
  endedBadly,
  gotGoodReply,
  hadHook,
  hasHiddenReplies,
} from '../../../facts/apps/connection-state.ts';
import type { ObservedFact } from '../../../facts/apps/observed.ts';
import { appParts, unreadLogNote } from '../../../facts/diagnosis/not-checked.ts';
import type { NotChecked } from '../../../facts/index.ts';
import { printedError } from '../app-state.ts';
import { stateOf } from '../causes/app/health-checks.ts';
import { addressOf, sentences, settingOf } from '../causes/app/logged-words.ts';
import { attemptsOf, isInCode, observedOf } from '../causes/app/watched/attempts.ts';
import { otherFailure, requestFailures } from '../causes/app/watched/tally.ts';
import { placeText } from '../causes/declared/places.ts';
import type { ProjectView, TargetView } from '../causes/view.ts';

/** The things that watching an app didn't show, and how to check them. `isUnknown`: it neither worked nor failed. */
export function unseenOfApp(project: ProjectView, isUnknown: boolean): NotChecked[] {
  const observed = observedOf(project);
  if (observed === undefined) return [];
  const limits = limitsOf(observed, project.machine.platform);
  const unused = project.unused.filter(
    (target) => !isInCode(target) && !attemptsOf(project).some(({ declaredAlike }) => declaredAlike.includes(target)),
  );
  return [
    ...(isUnknown
      ? [
          {
            what: appParts.app,
            why: runsElsewhere(observed) ?? otherFailure(observed) ?? whyUnknown(observed, project),
          },
        ]
      : []),
    ...(limits === null ? [] : [{ what: appParts.connections, why: limits }]),
    ...(observed.unreadLogs ?? []).map(unreadLogNote),
    ...unused.map(unusedNote),
  ];
}

function unusedNote(target: TargetView): NotChecked {
  const what = settingOf(target) ?? target.name;
  const why = `your app didn't connect to ${addressOf(target)} while it was watched`;
  if (stateOf(target) !== 'failing') return { what, why };
  return { what, why: `${why}, and Redis doesn't work there`, kind: 'failing-unused' };
}

/** The app that does the work is not the process that was watched. */
function runsElsewhere({ run, connections }: ObservedFact): string | null {
  if (run.wasPortTaken && (run.port === undefined || run.endedBy === 'exit'))
    return (
      `it ${run.endedBy === 'exit' ? 'exited' : "couldn't start"} because its port is already in use. Another copy ` +
      'may be running: stop it and run this again, or give its log to `rediscue diagnose --log`'
    );
  if (run.usedSpring && connections.length === 0)
    return "Spring ran it in a preloaded process, which can't be watched. Run this again with `DISABLE_SPRING=1`";
  return null;
}

function whyUnknown(observed: ObservedFact, { targets }: ProjectView): string {
  const { run, connections, clients, said } = observed;
  const failures = requestFailures(observed);
  const error = sentences(failures !== null && `${failures}.`, printedError(said));
  const hidden = connections.find((each) => hasHiddenReplies(each, observed));
  if (hidden !== undefined)
    return sentences(
      `it connected to ${connectionAddress(hidden)} with TLS.`,
      sentences(error, endedBadly(run) && 'It stopped with an error.') || 'Nothing was seen to fail.',
    ).replace(/\.$/, '');
  const silent = connections.find((each) => !each.isHealed && !gotGoodReply(each));
  if (silent !== undefined)
    return sentences(
      `it connected to ${connectionAddress(silent)}, but no reply was seen.`,
      failures ?? 'It may be idle, or wait for a job',
    );
  const isBlind = run.seenBy.every((each) => each === 'output');
  const time = milliseconds(run.durationMs);
  const how = run.status === null ? `on ${run.signal}` : `with code ${run.status}`;
  const ran = run.endedBy === 'exit' ? `it exited ${how} after ${time}` : `it ran for ${time}`;
  const [made] = clients.flatMap(({ madeAt }) => madeAt.frames);
  const working = targets.find((target) => stateOf(target) === 'healthy');
  const setting = working && settingOf(working);
  const open = run.port === undefined ? '' : `open http://localhost:${run.port}, `;
  return sentences(
    `${ran}, and ${isBlind ? 'printed no error of Redis that Rediscue knows' : 'no connection to Redis was seen'}.`,
    error,
    made && `It created a client in ${placeText(made)}.`,
    working && `Redis works from here at ${addressOf(working)}${setting ? `, with ${setting}` : ''}.`,
    !error &&
      run.requests !== undefined &&
      `It got ${plural(run.requests, 'request')}. If ${run.requests === 1 ? 'that' : 'those'} should use Redis, the ` +
        'app does without it: a cache or a session store that lacks its Redis option stays in memory.',
    run.endedBy === 'time' && `Many apps connect only when they need to: add \`--keep\`, ${open}and do what fails.`,
    run.endedBy === 'exit' && run.status !== 0 && 'Its output may say why it failed.',
  ).replace(/\.$/, '');
}

const hooked = 'Node.js, Python and Ruby';

/** Null if everything could be seen. */
function limitsOf({ run, connections }: ObservedFact, platform: string | undefined): string | null {
  if (run.isCutShort) return 'there were too many different ones to keep them all';
  if (hadHook(run)) return null;
  if (run.container) return `only the app's output was seen. In a container, connections are seen in ${hooked}`;
  if (run.seenBy.includes('strace'))
    return connections.some(({ tls }) => tls)
      ? `system calls don't show what is sent inside TLS. That is seen only in ${hooked}`
      : `system calls don't show the lines of your code. These are seen only in ${hooked}`;
  const more =
    platform === 'linux'
      ? 'For other languages, install strace, and run this again'
      : 'For other languages, run this on Linux, with strace installed';
  return (
    `only the app's output was seen. Connections are seen in ${hooked}, ` +
    `unless the command drops its environment, as sudo does. ${more}`
  );
}
