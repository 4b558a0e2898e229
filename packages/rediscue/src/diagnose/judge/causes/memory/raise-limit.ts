import { bytes, mebibyte, parseBytes } from '../../../../common/text/bytes.ts';
import { bytesIn, ownFile } from '../config/own-file.ts';
import type { EndpointView } from '../define.ts';
import {
  type Action,
  administer,
  changeAndStart,
  changeSettings,
  declaredStart,
  fix,
  runnerOf,
} from '../fixes/index.ts';
import { isOfStack, isOwnStack, ownStackOf, startStack } from '../fixes/own-stack.ts';
import { answersRedis, engine } from '../live/index.ts';
import { maxShareOfBound } from './room.ts';

const runbook = 'raise-memory-limit';

/** The fixes that give a server the higher limit `maxmemory`, which is written as in redis.conf. */
export function raiseLimit(at: EndpointView, maxmemory: string, title: string): Action[] {
  const [stack, own] = [ownStackOf(at), limitInFile(at)];
  // A line in rediscue.yaml sets the limit of all the stack's servers, so it has to be known to be higher.
  if (isOwnStack(at.target) && (own === null || own >= (parseBytes(maxmemory) ?? 0)))
    return [
      own === null || stack === null
        ? fix(`${title}. That lasts until the server restarts`, [], { runbook })
        : fix(`Set the limit back to the stack's ${bytes(own)}`, startStack(stack)),
    ];
  const isInContainer = (declaredStart(at)?.runs ?? 'host') !== 'host';
  return changeSettings(at, { maxmemory }, { title, runbook }).map((action) => {
    // Reports offer the runbook in place of the edit, and it saves nothing.
    const isEdit = isOfStack(at) || (isInContainer && action.steps.some((step) => step.do === 'edit'));
    return action.runbook === runbook && isEdit
      ? { ...action, title: `${action.title.replace(/\.$/, '')}. Without that edit, a restart undoes the new limit` }
      : action;
  });
}

/** Raises the limit of its container, pod or unit, and `maxmemory` with it. The title has `before` and `after` it. */
export function raiseBound(at: EndpointView, size: number, { before = '', after = '' }): Action {
  const wanted = Math.ceil(size / mebibyte);
  const maxmemory = Math.floor(wanted * maxShareOfBound);
  const start = before === '' ? 'Raise' : `${before}, raise`;
  const title = `${start} its memory limit to ${wanted} MiB, and limit Redis to ${maxmemory} MiB of that${after}`;
  const { kind, limitMemory, changeForSuccessor } = runnerOf(at);
  const more = { isConditional: before !== '' };
  // Before 5.1, Podman forgets a new limit at the next start, where the saved `maxmemory` would be above the old one.
  if (kind === 'container' && engine(at) === 'podman') {
    const now = answersRedis(at) && administer(at, 'CONFIG', 'SET', 'maxmemory', `${maxmemory}mb`);
    const again = `To make it last, create it again with \`--memory ${wanted}m\` and \`--maxmemory ${maxmemory}mb\``;
    return fix(`${start} its memory limit to ${wanted} MiB${after}. ${again}`, [limitMemory(wanted), now], more);
  }
  const change = [{ maxmemory: `${maxmemory}mb` }, { title, ...more }] as const;
  const action = changeForSuccessor?.(...change)?.[0] ?? changeAndStart(at, ...change);
  return { ...action, steps: [...limitMemory(wanted), ...action.steps] };
}

/** The limit that the server starts with; null if unknown. CONFIG GET has no say: the limit may have been lowered. */
export function limitInFile(at: EndpointView): number | null {
  return bytesIn(ownFile(at)?.directives.findLast(({ name }) => name === 'maxmemory')?.values[0] ?? '');
}
