import { bytesOf } from '../../common/bytes-of.ts';
import { changeFile } from '../../common/change-file.ts';
import { isWatched, runningContainer } from '../../diagnose/causes/live/index.ts';
import type { EndpointView } from '../../diagnose/causes/view.ts';
import { isWritable, linesSaying, withLines } from './edit-lines.ts';
import { filesOf, otherReaders } from './readers.ts';

// A container can seldom rewrite a file that it gets from this machine, so we write its role there.

/** With only some roles saved, a restart would leave two primaries, or none. So each server needs such a file. */
export function roleFileOf(at: EndpointView, project: string): string | undefined {
  const group = at.target.endpoints.filter((each) => each.info('run_id'));
  // One server may have several addresses, of which only one shows its container.
  const saved = group.filter((each) => editableFile(each, project)).map((each) => each.info('run_id'));
  return group.every((each) => saved.includes(each.info('run_id'))) ? editableFile(at, project) : undefined;
}

/** The file that alone gives this container its role, if we may edit it. */
function editableFile(at: EndpointView, project: string): string | undefined {
  const [start, [file]] = [runningContainer(at)?.start, filesOf(at)];
  if (!file || !start?.isPlain || start.lines === null || isWatched(at) || at.info('cluster_enabled') === '1')
    return undefined;
  const isElsewhere = [...start.lines, ...start.options].some(
    ({ name, place }) => /^(replicaof|slaveof)$/.test(name) && place.file !== file,
  );
  return !isElsewhere && isWritable(file) && otherReaders(at, file, [at], project).length === 0 ? file : undefined;
}

/** `primary`: `host port`, or empty for a primary. False if the file can't be written. */
export function writeRole(file: string, primary: string): boolean {
  const before = bytesOf(file);
  const lines = new Map([['replicaof', linesSaying('replicaof', primary, false)]]);
  return before !== null && changeFile(file, before, withLines(before, lines)) === null;
}
