import type { EndpointView, ProgramView } from '../define.ts';
import { type Action, composeUp, declaredStart, fix, keepingData, lossBy, run, type Step } from '../fixes/index.ts';
import { engine, runningContainer } from '../live/index.ts';

const setsPassword = (words: readonly string[]): boolean => words.some((word) => word.includes('--requirepass'));

/** Only a new container gets a new command. The runbook carries over the data that compose would lose. */
export const loadCommand = (at: EndpointView, service: ProgramView): Step =>
  lossBy(at, 'new container') === null
    ? composeUp(service, service.createdIn, '--no-deps')
    : run('rediscue', 'run', 'recreate-container', '--target', at.target.name);

/** The fix for a container that lacks the app's password, although its compose file has it. Null for any other. */
export function applyPassword(at: EndpointView): Action | null {
  const start = declaredStart(at);
  const container = runningContainer(at);
  if (start?.format !== 'compose' || container?.service !== start.name) return null;
  if (!at.target.consumers.some(({ server }) => server?.password === 'same')) return null;
  // Compose notices another command, but neither a change in a mounted file nor CONFIG SET.
  const isNoticed = setsPassword(start.command?.value ?? []) && !setsPassword(container.command);
  return keepingData(
    at,
    'new container',
    fix(
      `Your files already give \`${start.name}\` this password, but ${container.name} doesn't use it. ` +
        'Create the container again. Only data on its volumes stays',
      composeUp(start, engine(at), ...(isNoticed ? [] : ['--force-recreate'])),
    ),
  );
}
