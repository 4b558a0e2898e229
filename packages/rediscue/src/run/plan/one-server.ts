import { resolve } from 'node:path';
import { plural } from '../../common/text/plural.ts';
import { printable } from '../../common/text/printable.ts';
import { ownStackOf } from '../../diagnose/judge/causes/fixes/own-stack.ts';
import { runningContainer } from '../../diagnose/judge/causes/live/containers.ts';
import { isSentinel, isUsable } from '../../diagnose/judge/causes/live/reach.ts';
import { byLastingNames, pastProxy } from '../../diagnose/judge/causes/live/topology.ts';
import type { EndpointView } from '../../diagnose/judge/causes/view.ts';
import { runErrors } from '../contract/errors.ts';
import type { Situation } from './runbook.ts';

/**
 * The server that a runbook is about: the named one, the one with a problem that the runbook is for, or the only one.
 * Throws `run/bad-parameter`: of several none is chosen, and never all.
 */
export function oneServer({ view, causes }: Situation, named: string | undefined, runbook: string): EndpointView {
  const servers = byLastingNames(view).filter((at) => !isSentinel(at));
  const right = (name = servers[0]?.subject) =>
    name === undefined ? 'See what is wrong: rediscue diagnose' : `For example: rediscue run ${runbook} ${name}`;
  if (named !== undefined) {
    const at = view.endpoint(named) ?? servers.find((each) => runningContainer(each)?.name === named);
    if (at !== undefined) return pastProxy(at);
    throw runErrors.badParameter({ why: `${printable(named)} is not a server of ${view.name}`, right: right() });
  }
  const ill = view.endpoints
    .filter((at) => causes.some(({ subjects }) => subjects.includes(at.subject)))
    .map(pastProxy);
  const entries = view.entries.map(pastProxy);
  const several =
    [servers.filter((at) => ill.includes(at)), servers.filter((at) => entries.includes(at)), servers].find(
      ({ length }) => length > 0,
    ) ?? [];
  const [found] = several;
  if (found === undefined || several.length > 1)
    throw runErrors.badParameter({
      why: `${view.name} has ${plural(servers.length, 'server')}. Choose one`,
      // People paste the example, and a server that still answers is the wrong one to restart.
      right: right((several.find((at) => !canLogIn(at)) ?? found)?.subject),
    });
  return found;
}

/** The folder of the stack that a server belongs to; null if it belongs to none. */
export function stackFolder(at: EndpointView, project: string): string | null {
  const stack = ownStackOf(at);
  return stack === null ? null : resolve(project, stack.folder ?? '.rediscue');
}

/** Somebody can log in to it, as the application or as an administrator. */
export const canLogIn = (at: EndpointView): boolean => isUsable(at) || at.info('run_id') !== undefined;
