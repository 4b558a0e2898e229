import type { ConfigFileFact } from '../../facts/index.ts';
import { changedAfterStart, differences, ownFile, wasNeverSet } from '../config/own-file.ts';
import type { EndpointView, FilePlace } from '../define.ts';
import { isOfStack } from '../fixes/own-stack.ts';
import { appendOnlyOn, directive, isWatched, roleOf } from '../live/index.ts';

/** Why the next start of a running server does not have its data. */
export interface OtherStart {
  kind: 'log' | 'no-log' | 'files' | 'replica';
  file: string;
  /** The setting as the file has it: `dir /mnt/new`. */
  setting: string;
  /** What the running server uses instead: `/var/lib/redis`. */
  live: string;
  place: FilePlace | null;
}

/**
 * What the configuration file of a server changes about the data that its next start reads. Null: nothing, or it isn't
 * known.
 */
export function otherStart(at: EndpointView): OtherStart | null {
  const file = ownFile(at);
  if (!file || roleOf(at) !== 'primary') return null;
  const source = directive(at, 'replicaof') ?? directive(at, 'slaveof');
  // Sentinels, clusters and the supervisor of a stack give each server its role.
  if (source !== undefined && source !== 'no one' && !isWatched(at) && !isOfStack(at))
    return otherIn(file, 'replica', 'replicaof', source, 'a primary');
  const isChanged = changedAfterStart(at, file.modifiedAt) === true;
  // Its hidden arguments may set it, and will do so again.
  if (!isChanged && wasNeverSet(at)) return null;
  const log = differences(at, file).find(({ name }) => name === 'appendonly');
  const loadsLog = log === undefined ? appendOnlyOn(at) === true : log.file.toLowerCase() === 'yes';
  if (log && loadsLog) return otherIn(file, 'log', 'appendonly', log.file, log.live);
  // It also saves a snapshot when it stops, if it has save points.
  if (log && at.config('save')?.trim() === '') return otherIn(file, 'no-log', 'appendonly', log.file, log.live);
  if (!isChanged) return null;
  const folder = at.get('data')?.configured;
  if (folder !== undefined) return otherIn(file, 'files', 'dir', folder, at.config('dir') ?? 'another folder');
  for (const name of loadsLog ? ['appendfilename', 'appenddirname'] : ['dbfilename']) {
    const [wanted, live] = [directive(at, name), at.config(name)];
    if (wanted !== undefined && live !== undefined && wanted !== live)
      return otherIn(file, 'files', name, wanted, live);
  }
  return null;
}

const otherIn = (
  { file, directives }: ConfigFileFact,
  kind: OtherStart['kind'],
  name: string,
  value: string,
  live: string,
): OtherStart => ({
  ...{ kind, file, live, setting: `${name} ${value}` },
  place: directives.findLast((each) => each.name.toLowerCase() === name)?.place ?? null,
});
