import { isAbsolute, join, posix, relative, resolve } from 'node:path';
import { bytesOf } from '../../../../common/files/bytes-of.ts';
import { decodeText } from '../../../../common/files/text-file.ts';
import { withSlashes } from '../../../../common/os/windows.ts';
import { pairsInFile } from '../../../sources/files/by-value/pairs.ts';
import type { Value } from '../../../sources/files/by-value/values.ts';
import { isSmallFile, settingsFilesIn } from './files.ts';
import type { Surroundings } from './surroundings.ts';

/** The files of this machine that the app may read: those that its values name, its mounts, then its folder. */
export function filesOf(app: Surroundings, values: readonly Value[]): { files: string[]; isWhole: boolean } {
  const { container, folder } = app;
  const mounts = (container?.entry.mounts ?? [])
    .filter(({ type }) => type === 'bind')
    .toSorted((a, b) => b.destination.length - a.destination.length);
  const here = (path: string): string | [] => {
    if (app.program === undefined && container === undefined) return resolve(folder ?? '/', path);
    const inside = posix.resolve(container?.workingFolder || '/', path);
    const mount = mounts.find(({ destination }) => `${inside}/`.startsWith(`${destination}/`));
    return mount ? join(mount.source, inside.slice(mount.destination.length)) : [];
  };
  // A shell's variables name the files of many other programs.
  const naming = values.filter(
    ({ source, name }) => source === 'argument' || (app.app !== null && /CONF|SETTINGS/i.test(name)),
  );
  const named = naming.filter(({ value }) => settingsPath.test(value)).flatMap(({ value }) => here(value));
  const sources = mounts.map(({ source }) => source).filter((source) => !ofSystem.test(source));
  const inFolders = [...sources, ...(folder === null ? [] : [folder])].map((path) => settingsFilesIn(path));
  return {
    files: [...new Set([...[...named, ...sources].filter(isSmallFile), ...inFolders.flatMap(({ files }) => files)])],
    isWhole: inFolders.every(({ isWhole }) => isWhole),
  };
}

const settingsPath = /^[^\s:]+\.(?:ya?ml|json|toml|ini|conf|cfg|cnf|properties|xml|env)$|^\/etc\/[^\s:]+$/i;
const ofSystem =
  /^\/(?:$|proc|sys|dev|(?:var\/)?run|etc(?:$|\/(?:localtime|timezone|ssl|passwd|hosts)))|\.(?:log|pem|crt|key)$/;

export const textOf = (path: string): string => (isSmallFile(path) ? decodeText(bytesOf(path) ?? Buffer.alloc(0)) : '');

/** As reports name it: from the project's folder, if it is in there. */
export function shownPath(path: string, root: string): string {
  const inside = relative(root, path);
  return inside.startsWith('..') || isAbsolute(inside) ? path : withSlashes(inside);
}

export const valuesInFile = (path: string, root: string): Value[] =>
  pairsInFile(path, textOf(path)).map(({ name, value, line }) => ({
    name,
    value,
    source: 'file',
    places: [{ file: shownPath(path, root), line }],
  }));
