import { closeSync, constants, type Dirent, lstatSync, opendirSync, openSync, readSync, type Stats } from 'node:fs';
import { dirname, isAbsolute, join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { decodeText } from '../../../../common/files/text-file.ts';
import { linkOf } from '../../../../common/os/proc.ts';
import { isRoot } from '../../../../common/os/root.ts';
import { ifThere } from '../app/usual-logs.ts';
import type { Identity } from '../host/access.ts';
import { type Mount, mountsOf, remoteMountOf } from '../host/mounts.ts';
import { identityNamed, obstacleTo } from '../host/obstacle.ts';

/** A file or a folder that may be opened. */
export interface Local {
  /** Without links. */
  path: string;
  stats: Stats;
  /** The users who have led us here, by a link or by naming it. Root reads only what all of them may read. */
  guides: readonly Identity[];
}

const maxLinks = 40;
const maxTextBytes = 256 * 1024;
/** The checks of the servers run meanwhile, and measure times. */
const turnMs = 4;

export const identityOf = (uid: number): Identity =>
  identityNamed(String(uid)) ?? { uid, gid: null, groups: [], overrides: false };

/** Reads files that nobody has named. It never waits for another machine or for a pipe, and ends in time. */
export class LocalFiles {
  /** The mounts that were left out. */
  readonly remote = new Set<string>();
  isCutShort = false;
  readonly #mounts: readonly Mount[];
  readonly #texts = new Map<string, string>();
  readonly #untilMs: number;
  #turnAtMs = performance.now();

  constructor(ms: number, mounts: readonly Mount[] = mountsOf('self') ?? []) {
    this.#untilMs = performance.now() + ms;
    this.#mounts = mounts;
  }

  /** Lets other work go on. False: the time is over. */
  async mayGoOn(): Promise<boolean> {
    if (performance.now() - this.#turnAtMs > turnMs) {
      await nextTurn();
      this.#turnAtMs = performance.now();
    }
    this.isCutShort ||= performance.now() > this.#untilMs;
    return !this.isCutShort;
  }

  /** Follows links one by one, because the system would follow them into a mount that hangs. */
  find(path: string, from: Pick<Local, 'path' | 'guides'> = { path: '/', guides: [] }): Local | null {
    const [names, guides] = [path.split('/'), [...from.guides]];
    let [real, links] = [isAbsolute(path) ? '/' : from.path, 0];
    let stats: Stats | undefined;
    for (let name = names.shift(); name !== undefined; name = names.shift()) {
      real = join(real, name);
      const mount = remoteMountOf(real, this.#mounts);
      if (mount !== null) this.remote.add(mount);
      if (mount !== null || /^\/(?:proc|sys|dev)$/.test(real)) return null;
      [stats] = ifThere(() => [lstatSync(real)]);
      if (stats === undefined) return null;
      if (!stats.isSymbolicLink()) continue;
      const target = linkOf(real);
      if (target === null || ++links > maxLinks) return null;
      if (stats.uid !== 0) guides.push(identityOf(stats.uid));
      real = isAbsolute(target) ? '/' : dirname(real);
      names.unshift(...target.split('/'));
    }
    return stats ? { path: real, stats, guides } : null;
  }

  /** Sorted by name. A folder with more than `most` entries holds data, and gives none. */
  list({ path, stats }: Local, most: number): Dirent[] {
    if (!stats.isDirectory()) return [];
    const entries = ifThere(() => {
      const [opened, listed] = [opendirSync(path), [] as Dirent[]];
      try {
        for (let each = opened.readSync(); each && listed.length <= most; each = opened.readSync()) listed.push(each);
        return listed;
      } finally {
        opened.closeSync();
      }
    });
    return entries.length > most ? [] : entries.toSorted((a, b) => (a.name < b.name ? -1 : 1));
  }

  /** The wanted files in a folder and below it. `enters` and `wants` get a name, and the folders on the way to it. */
  async filesIn(folder: Local | null, walk: Walk, above: readonly string[] = []): Promise<Local[]> {
    const found: Local[] = [];
    for (const entry of folder ? this.list(folder, walk.most) : []) {
      if (!folder || !(await this.mayGoOn())) break;
      const [mayEnter, isWanted] = [walk.enters(entry.name, above), walk.wants(entry.name, above)];
      const mayFit = entry.isDirectory() ? mayEnter : isWanted || (mayEnter && !entry.isFile());
      const next = mayFit ? this.find(entry.name, folder) : null;
      if (next && isWanted && this.mayRead(next)) found.push(next);
      else if (next && mayEnter) found.push(...(await this.filesIn(next, walk, [...above, entry.name])));
    }
    return found;
  }

  mayRead({ path, stats, guides }: Local): boolean {
    return stats.isFile() && (!isRoot() || guides.every((each) => obstacleTo(path, each, 'read') === null));
  }

  /** Empty for a large file, a binary one, or a key. */
  text(file: Local | null): string {
    if (file === null || file.stats.size > maxTextBytes || !this.mayRead(file)) return '';
    const known = this.#texts.get(file.path);
    if (known !== undefined) return known;
    const read = this.tail(file, maxTextBytes);
    const text = /\0|^-----BEGIN /.test(read) ? '' : read;
    // Few files are about Redis, and only those are asked for again.
    if (/redis|valkey/i.test(text)) this.#texts.set(file.path, text);
    return text;
  }

  /** The last bytes of a file that may be read. */
  tail({ path, stats }: Local, most: number): string {
    const [text = ''] = ifThere(() => {
      // It may have become a pipe or a link since.
      const descriptor = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK | constants.O_NOFOLLOW);
      try {
        const bytes = Buffer.allocUnsafe(Math.min(stats.size, most));
        const length = readSync(descriptor, bytes, 0, bytes.length, stats.size - bytes.length);
        return [decodeText(bytes.subarray(0, length))];
      } finally {
        closeSync(descriptor);
      }
    });
    return text;
  }
}

export interface Walk {
  enters(name: string, above: readonly string[]): boolean;
  wants(name: string, above: readonly string[]): boolean;
  /** Entries of one folder. */
  most: number;
}
