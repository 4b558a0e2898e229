import { accessSync, constants, readFileSync, realpathSync, statSync } from 'node:fs';
import { canonicalName } from '../../common/known-directives.ts';
import { savePoints } from '../../diagnose/causes/config/own-file.ts';
import type { FactData } from '../../facts/index.ts';
import { splitWords } from '../../redis/index.ts';
import { linesSaying } from '../saving/edit-lines.ts';
import type { LineEdits } from './yaml-directives.ts';

type Container = Pick<FactData<'containers'>['containers'][number], 'command' | 'mounts' | 'hasExtraFlags'>;

/** The host's copy of a container's redis.conf, and its value for one setting. */
export interface MountedConf {
  file: string;
  inFile: string | null;
}

/** A Redis that is installed on the host may read these too. */
const ofPackage = /^(\/usr\/local|\/opt\/homebrew)?\/etc\/((redis|valkey)\/)?(redis|valkey)\.conf$/;

const isWithin = (path: string, outer: string): boolean => `${path}/`.startsWith(`${outer}/`);

const linesFor = (text: string, name: string): { line: number; find: string; name: string; values: string[] }[] =>
  text.split('\n').flatMap((whole, index) => {
    const [first = '', ...values] = (splitWords(whole) ?? []).map((word) => word.text);
    return canonicalName(first.toLowerCase()) === name ? { line: index + 1, find: whole.trim(), name, values } : [];
  });

/**
 * Where the host has `file`, which the container is started with. Null if we can't edit it, if the command or an
 * included file may override this setting, or if the file may also configure another server.
 */
export function mountedConf(container: Container, file: string, name: string): MountedConf | null {
  const onHost = isLeftToFile(container, file, name) ? hostFile(container, file) : null;
  if (onHost === null || ofPackage.test(onHost.path) || linesFor(onHost.text, 'include').length > 0) return null;
  const directives = linesFor(onHost.text, name);
  const inFile = name === 'save' ? savePoints({ directives }) : directives.at(-1)?.values.join(' ');
  return { file: onHost.path, inFile: inFile ?? null };
}

/** The setting takes the place of its last line, or goes to the end. Earlier lines would add to a list. */
export function confEdits(text: string, name: string, value: string): LineEdits {
  const [old, wanted] = [linesFor(text, name), linesSaying(name, value, true)];
  const isWritten = old.map(({ find }) => find).join() === wanted.join();
  if (isWritten) return [];
  const last = old.at(-1)?.line ?? text.trimEnd().split('\n').length;
  return [
    ...old.map(({ line, find }) => ({ line, find, replace: (line === last && wanted[0]) || `# ${find}` })),
    ...wanted.slice(old.length > 0 ? 1 : 0).map((insertBelow, index) => ({ line: last + index, insertBelow })),
  ];
}

const plainStart = /(^|\/)(tini|--|docker-entrypoint\.sh|(ba)?sh|-c|exec|(redis|valkey)-server)$/;

/** A script may write the file at each start, or take more options from a variable. */
function isLeftToFile({ command, hasExtraFlags }: Container, file: string, name: string): boolean {
  const words = command.flatMap((word) => word.match(/[^\s="'<>;&]+/g) ?? []);
  const mayOverride = (word: string, index: number) =>
    word.startsWith('--')
      ? [name, 'include'].includes(canonicalName(word.slice(2).toLowerCase()))
      : word.startsWith('$') && !words[index - 1]?.startsWith('--');
  const isPlain =
    words.includes(file) && words.slice(0, words.lastIndexOf(file)).every((word) => plainStart.test(word));
  return isPlain && !hasExtraFlags && !words.some(mayOverride);
}

function hostFile({ mounts }: Container, file: string): { path: string; text: string } | null {
  const [mount] = mounts
    .filter(({ destination }) => isWithin(file, destination))
    .toSorted((a, b) => b.destination.length - a.destination.length);
  if (mount?.type !== 'bind' || mount.sourceIs === null || mount.hasOtherReaders) return null;
  try {
    const path = realpathSync(mount.source + file.slice(mount.destination.length));
    // In the container, a link that leaves the mount leads somewhere else.
    if (!isWithin(path, realpathSync(mount.source))) return null;
    accessSync(path, constants.W_OK);
    // Root may write to a file that is meant to stay.
    return (statSync(path).mode & 0o200) === 0 ? null : { path, text: readFileSync(path, 'utf8') };
  } catch {
    return null;
  }
}
