import { bytesOf } from '../../common/bytes-of.ts';
import { changeFile } from '../../common/change-file.ts';
import { isWatched, runningContainer } from '../../diagnose/causes/live/index.ts';
import type { EndpointView } from '../../diagnose/causes/view.ts';
import { isWritable, linesSaying, withLines } from './edit-lines.ts';
import { filesOf, otherReaders } from './readers.ts';

// A container can seldom rewrite a file that it gets from this machine, so we write its role there.

/** The file that alone gives this container its role, if we may edit it. */
export function roleFileOf(at: EndpointView, project: string): string | undefined {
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
