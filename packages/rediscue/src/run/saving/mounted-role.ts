import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { bytesOf } from '../../common/files/bytes-of.ts';
import { changeFile } from '../../common/files/change-file.ts';
import { isWatched, runningContainer } from '../../diagnose/judge/causes/live/index.ts';
import type { EndpointView } from '../../diagnose/judge/causes/view.ts';
import { hashOf } from '../servers/credentials.ts';
import { writePrivately } from '../servers/private-file.ts';
import { isWritable, linesNaming, linesSaying, withLines } from './edit-lines.ts';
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

/** `primary`: `host port`, or empty for a primary. The run's folder gets the old file. False if it can't be written. */
export function writeRole(file: string, primary: string, folder: string): boolean {
  keepOriginal(file, folder);
  return writeLines(file, linesSaying('replicaof', primary, false));
}

/** Copies a file to the run's folder before its first role is written. Returns what that copy has. */
export function keepOriginal(file: string, folder: string): Buffer | null {
  const [before, copy] = [bytesOf(file), `before-role-${hashOf(file).slice(0, 8)}-${basename(file)}`];
  if (before !== null && !existsSync(join(folder, copy))) writePrivately(folder, copy, before);
  return bytesOf(join(folder, copy));
}

function writeLines(file: string, lines: readonly string[]): boolean {
  const before = bytesOf(file);
  if (before === null) return false;
  const after = withLines(before, new Map([['replicaof', lines]]));
  return after.equals(before) || changeFile(file, before, after) === null;
}

const roleLines = (file: string): string[] => linesNaming(bytesOf(file)?.toString() ?? '', 'replicaof');

/** Two servers that have exchanged their roles, and their files where we may edit them. */
interface Pair {
  primaryFile: string | undefined;
  replicaFile: string | undefined;
  /** `host port` of the new primary. */
  primary: string;
}

/** Notes the roles that these files have now. The result writes them back, and returns the files that it changed. */
export function rolesIn(files: readonly (string | undefined)[]): () => string[] {
  const before = files.flatMap((file) => (file ? { file, lines: roleLines(file) } : []));
  return () =>
    before.flatMap(({ file, lines }) =>
      String(roleLines(file)) !== String(lines) && writeLines(file, lines) ? file : [],
    );
}

/** If `save` saves only one of the two roles, `putBack` restores the old ones. Returns the files that it changed. */
export async function bothOrNeither(
  { primaryFile, replicaFile, primary }: Pair,
  folder: string,
  save: () => Promise<boolean>,
  putBack = rolesIn([primaryFile, replicaFile]),
): Promise<string[]> {
  try {
    if (await save()) return [];
  } catch (error) {
    // The old primary may have died. Its data gets stale then, so the old roles must not come back.
    if (replicaFile && writeRole(replicaFile, primary, folder) && primaryFile) writeRole(primaryFile, '', folder);
    throw error;
  }
  return putBack();
}

/** The addresses that the engine has given to the containers of this server's group. */
export const containerAddresses = (at: EndpointView): string[] =>
  at.target.endpoints.flatMap((each) => runningContainer(each)?.networks.flatMap(({ address }) => address || []) ?? []);
