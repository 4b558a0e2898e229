import type { EndpointView } from '../define.ts';
import { isOfStack } from '../fixes/own-stack.ts';
import { isRendered } from '../fixes/server.ts';
import { isWatched, keyCounts, roleOf, runningContainer } from '../live/index.ts';
import { otherStart } from '../persistence/next-start.ts';
import {
  atRestart,
  gives,
  inNewContainer,
  type NextStart,
  runningValue,
  type StartValue,
  unreadInputs,
} from './next-starts.ts';
import { compared, differences, ownFile, wasNeverSet } from './own-file.ts';
import { staysCache, withTooLittleMemory } from './too-little-memory.ts';

export type Harm = 'replica' | 'old-log' | 'no-log' | 'no-data' | 'no-saves' | 'memory' | 'few-replicas';

/** A value of a running server that its next start doesn't have. */
export interface UndoneChange {
  name: string;
  live: string;
  next: StartValue;
  by: 'restart' | 'new container';
  /** The files have the value, and only the container is older. */
  isSaved: boolean;
  harm: Harm | null;
}

/** Apps and tools set other values by themselves, at each of their starts. */
const againstDefaults = ['maxmemory', 'maxmemory-policy', 'appendonly', 'appendfsync', 'save'];

/** Rediscue or a cluster writes the configuration of the others at each start. */
export const hasOwnStart = (at: EndpointView): boolean =>
  !isOfStack(at) && !isRendered(at) && !runningContainer(at)?.pod && roleOf(at) !== 'sentinel';

/** Versions differ in how save points add up, so it only counts whether there are any. */
export const differsAtStart = (next: StartValue | undefined, name: string, live: string): boolean =>
  name === 'save'
    ? next !== undefined && (next.value === '') !== (live.trim() === '')
    : gives(next, name, live) === false;

/** What happens if this start gives a setting another value than `live`. */
export function harmOf(
  at: EndpointView,
  name: string,
  live: string,
  start: NextStart,
  { isSaved, hasKeys }: { isSaved: boolean; hasKeys: boolean },
): Harm | null {
  const value = start(name)?.value.toLowerCase() ?? '';
  if (roleOf(at) !== 'primary') return null;
  if (name === 'replicaof') return 'replica';
  if (name === 'min-replicas-to-write')
    return Number(value) > Math.max(Number(live), Number(at.info('connected_slaves'))) ? 'few-replicas' : null;
  if (withTooLittleMemory(at, [{ name, live, file: value, place: null }]).length > 0)
    return staysCache(at, start('maxmemory-policy')?.value) ? null : 'memory';
  if (!hasKeys) return null;
  const savesNothing = start('save')?.value === '' && start('appendonly')?.value.toLowerCase() === 'no';
  if (name === 'save') return savesNothing ? 'no-saves' : null;
  if (name !== 'appendonly') return null;
  if (value === 'yes') return 'old-log';
  if (at.config('save')?.trim() === '') return 'no-data';
  // If only the new container has the log, it finds one that ended at the restart.
  return isSaved || savesNothing ? 'no-log' : null;
}

/** Harmful ones first. Without those of a server's own file, which config/drift and its neighbours report. */
export function undoneChanges(at: EndpointView): UndoneChange[] {
  if (!hasOwnStart(at)) return [];
  const [restart, renewed, file] = [atRestart(at), inNewContainer(at), ownFile(at)];
  const reported = (file === null ? [] : differences(at, file)).map(({ name }) => name);
  if (otherStart(at) !== null) reported.push('appendonly', 'replicaof');
  const hasOwnRole = roleOf(at) === 'primary' && !isWatched(at) && at.info('cluster_enabled') !== '1';
  const wasSet = !wasNeverSet(at);

  const changeOf = (name: string): UndoneChange | [] => {
    const live = runningValue(at, name);
    if (live === undefined) return [];
    const differs = (next?: StartValue) => differsAtStart(next, name, live);
    const by = differs(restart(name)) ? 'restart' : 'new container';
    const start = by === 'restart' ? restart : renewed;
    const next = start?.(name);
    if (!start || !next || !differs(next)) return [];
    if (by === 'new container' && unreadInputs(at).length > 0) return [];
    const isSaved = gives(renewed?.(name), name, live) === true;
    const harm = harmOf(at, name, live, start, { isSaved, hasKeys: Boolean(keyCounts(at)?.keys) });
    const change = {
      name,
      live,
      next: differs(renewed?.(name)) ? (renewed?.(name) ?? next) : next,
      by,
      isSaved,
      harm,
    } as const;
    if (isSaved) return wasSet || name === 'replicaof' ? change : [];
    if (reported.includes(name) || (by === 'restart' && file !== null && next.from === 'file')) return [];
    // Whoever edits a file wants its new value, but not to lose data by it.
    if (by === 'new container' && (harm === 'no-log' || harm === 'no-data')) return change;
    if (by === 'new container' || !wasSet)
      return next.from !== 'default' && (harm === 'old-log' || harm === 'replica') ? change : [];
    // `stop-writes` is meant to end.
    if (name.startsWith('min-replicas-') && harm === null) return [];
    return next.from !== 'default' || againstDefaults.includes(name) ? change : [];
  };
  return [...(hasOwnRole ? ['replicaof'] : []), ...compared, 'save']
    .flatMap(changeOf)
    .toSorted((a, b) => Number(a.harm === null) - Number(b.harm === null));
}
