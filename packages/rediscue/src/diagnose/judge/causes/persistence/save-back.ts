import type { EndpointView } from '../define.ts';
import { administer, type Step } from '../fixes/index.ts';
import { appendOnlyOn, engine, runningContainer } from '../live/index.ts';
import { fromInside } from './in-container.ts';
import { keepFilesIn } from './recover.ts';

/** Runs steps that name the server's paths where those are valid: in its container, if it has one. */
export function besideServer(at: EndpointView, steps: readonly Step[]): Step[] {
  const container = runningContainer(at);
  if (container?.pod !== null) return [...steps];
  return steps.map((step) =>
    step.do === 'keep' ? { ...step, container: { engine: engine(at), name: container.name } } : fromInside(at, step),
  );
}

/** Lets a running server save in this place, without a restart. The files there may have keys that are deleted now. */
export const saveBackIn = (at: EndpointView, { folder, snapshot }: { folder: string; snapshot: string }): Step[] =>
  besideServer(at, [
    ...keepFilesIn(at, folder, snapshot),
    ...(folder === at.config('dir') ? [] : [administer(at, 'CONFIG', 'SET', 'dir', folder)]),
    ...(snapshot === at.config('dbfilename') ? [] : [administer(at, 'CONFIG', 'SET', 'dbfilename', snapshot)]),
    administer(at, 'BGSAVE'),
    ...(appendOnlyOn(at) ? [administer(at, 'BGREWRITEAOF')] : []),
  ]);
