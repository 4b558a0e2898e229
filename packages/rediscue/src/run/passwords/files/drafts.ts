import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { decodeText } from '../../../common/files/text-file.ts';
import { isOwnMachine } from '../../../common/network/own-machine.ts';
import { configName } from '../../../config/load.ts';
import { usualName } from '../../../diagnose/sources/files/environment/names.ts';
import { isForeign, isTemplateName } from '../../../diagnose/sources/files/path-kinds.ts';
import { cachedConfigFile } from '../../../diagnose/sources/files/php/cached-config.ts';
import type { Target } from '../../../redis/target/index.ts';
import { runErrors } from '../../contract/errors.ts';
import type { MarkedProject } from './owners.ts';

/** Loaded on demand: the file readers are slow to load, and most runs change no password. */
const projectPart = () => import('../../../diagnose/targets/project/model.ts');

/** A file with nothing but a password, as `passwordFile` names it. */
const secretFile = /pass|secret/i;

export type Sources = Target['fact']['sources'];

/** A file while its lines are being changed. */
export interface Draft {
  file: string;
  before: Buffer;
  lines: string[];
  /** The parts of the target (URL, host, password) that this line sets. */
  sourcesAt(index: number): Sources;
}

/** The project's own files that may hold a password. */
export async function draftsOf(project: string, target: Target): Promise<Draft[]> {
  const { filesIn, readersFor } = await projectPart();
  const found = filesIn(project);
  const readers = await readersFor(found.paths);
  const isOwn = (path: string) =>
    !isTemplateName(basename(path)) &&
    !isForeign(path) &&
    (path === configName || secretFile.test(path) || readers.some((reader) => reader.detect(path)));
  // `text` is null for large files, and for links that leave the project.
  return found.paths
    .filter((path) => isOwn(path) && found.text(path) !== null)
    .map((file): Draft => {
      // Latin-1 maps each byte to one character, so unchanged bytes are kept in any encoding.
      const before = readFileSync(join(project, file));
      const lines = before.toString('latin1').split('\n');
      return { file, before, lines, sourcesAt: sourcesIn(file, lines, target) };
    });
}

/** The project as it would be read with these files. */
export async function readDrafts(drafts: readonly Draft[], folder: string): Promise<MarkedProject> {
  const { envFileLayers, filesAsStarted, projectModel, readersFor } = await projectPart();
  const saved = await filesAsStarted(folder);
  const contents = new Map(drafts.map(({ file, lines }) => [file, Buffer.from(lines.join('\n'), 'latin1')]));
  const texts = new Map([...contents].map(([file, content]) => [file, decodeText(content)]));
  const files = {
    ...saved,
    // Cached settings would hide the drafts. They are renewed after the change.
    text: (path: string) => (path.endsWith(cachedConfigFile) ? null : (texts.get(path) ?? saved.text(path))),
    bytes: (path: string) => contents.get(path) ?? saved.bytes(path),
  };
  const variables = envFileLayers(files).flatMap((layer) => layer.variables);
  const variable = (name: string) => variables.find((each) => each.name === name)?.value ?? undefined;
  return { folder, files, model: projectModel(files, await readersFor(files.paths)), variable };
}

export function sourcesIn(file: string, lines: readonly string[], { fact }: Target): Draft['sourcesAt'] {
  const sources = fact.sources.flatMap((source) =>
    source.place?.file === file ? [{ ...source, line: lineOf(source, lines) }] : [],
  );
  return (index) => sources.filter(({ line }) => line === index + 1 || areTwins(lines[line - 1], lines[index]));
}

/** `REDIS_URL` on this machine, and the `REDIS_URL_IN_CONTAINER` that `--fix` made from it, share their credentials. */
function areTwins(...lines: (string | undefined)[]): boolean {
  const urls = lines.map(
    (line) => /^(?:export\s+)?(?<name>\w+)=["']?\w+:\/\/(?:\S*@)?(?<host>[\w.-]+)/.exec(line ?? '')?.groups ?? {},
  );
  return urls.some(
    ({ name, host = '' }) =>
      isOwnMachine(host) && urls.some((other) => other.name !== name && usualName(other.name ?? '') === name),
  );
}

/** The line with a source's value. In rediscue.yaml, the URL is below the first line of its target. */
function lineOf({ part, place }: Sources[number], lines: readonly string[]): number {
  const first = place?.line ?? 1;
  if (part !== undefined) return first;
  const below = lines.slice(first - 1).findIndex((line) => line.includes('://'));
  return below === -1 ? first : first + below;
}

/** Encodes a text like the lines of a draft: one character for each UTF-8 byte. */
export const bytes = (text: string): string => Buffer.from(text).toString('latin1');

/** Refuses a password that would need quotes, because each file format quotes differently. */
export function plain(password: string): string {
  if (/^([\w.~+/-][\w.~+/=-]*)?$/.test(password)) return password;
  throw runErrors.notPossible({
    why: 'the new password has characters that need quotes in some files',
    instead: 'Use letters and digits, or let Rediscue make one: name no file',
  });
}
