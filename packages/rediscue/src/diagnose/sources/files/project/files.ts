import { type Dirent, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, isAbsolute, join, normalize, posix, relative, sep } from 'node:path';
import { decodeText } from '../../../../common/files/text-file.ts';
import { isSourceCode } from '../../../../common/names/source-code.ts';
import { withSlashes } from '../../../../common/os/windows.ts';
import { rememberSecretsIn } from '../../../../common/secrets/known-secrets.ts';
import type { NotChecked } from '../../../../facts/index.ts';
import { isPassedOver } from '../path-kinds.ts';
import type { Files } from '../reading.ts';
import { Renderer } from '../renderer.ts';
import { imageFilesIn } from './build-folder.ts';
import { isIgnoredBy } from './ignore-file.ts';

/** Copies that `--fix` of 0.2.0 and earlier left beside the files. */
const leftByFix = /\.before-fix-\d{8}T\d{6}Z(-\d+)?$/;
/** Larger ones are not understood. Up to `maxSearchedBytes`, those that never name Redis count as data. */
const maxFileBytes = 1024 * 1024;
const maxSearchedBytes = 16 * maxFileBytes;
/** Licences say "redistribute". */
const namesRedis = /redis(?!tribut|cover|play|patch)|valkey/i;
const maxFiles = 20_000;
/** A folder with more files holds uploads or a cache. */
const maxInFolder = 2000;
const longLength = 50_000;
const maxDepth = 24;
/** For Helm and kustomize together, where reading has a time limit. */
const hurriedRenderingMs = 5000;
/** Deployment tools link such files from a folder that all releases share. */
const settings = /^\.env(?:\.|$)|\.env$|(?:compose|redis|valkey|cable|application).*\.(?:ya?ml|conf|properties)$/;
/** These are read however late it is. Without them, a password that is set would seem to be missing. */
const topEnvFile = /^\.env(?:\.local)?$/;
const leadsOut = 'it is a link that leads out of the project';

export interface FoundFiles extends Files {
  /** The files that were left out, and why: limits of number, time and depth, or unreadable folders. */
  readonly leftOut: NotChecked[];
  /** The same as paths of files and folders. */
  readonly unread: ReadonlySet<string>;
  /** The time was over before all was read: what isn't found may be there. */
  readonly isCutShort: boolean;
}

type Obstacle = Pick<NotChecked, 'why' | 'kind'>;

const readFailure = (subject: string, code: string | undefined): Obstacle => ({
  why: `${subject} cannot be read (${code})`,
  ...(code === 'EACCES' && { kind: 'closed-file' }),
});

interface WalkOptions {
  /** Looks and reads no further when this says so. It gets the time of Helm and kustomize, which has its own limit. */
  stop?: (renderingMs: number) => boolean;
  environment?: Files['environment'];
}

/**
 * The files of a project. Only links to files of the project are followed, which avoids foreign files and cycles.
 * Synchronous: small files from a warm cache cost less than turns of the event loop.
 */
export function filesIn(folder: string, { stop, environment = {} }: WalkOptions = {}): FoundFiles {
  const root = realpathSync(folder);
  const paths: string[] = [];
  /** Files that are no links. Neither are their folders, so their paths need not be resolved. */
  const plain = new Set<string>();
  const leftOut: FoundFiles['leftOut'] = [];
  const unread = new Set<string>();
  const leave = (what: string, reason: string | Obstacle, path = what): undefined => {
    const note = { what, ...(typeof reason === 'string' ? { why: reason } : reason) };
    if (leftOut.length < 20 && !leftOut.some((entry) => entry.what === what && entry.why === note.why))
      leftOut.push(note);
    unread.add(path);
  };
  const { PATH, HOME } = process.env;
  const renderer = new Renderer({ PATH, HOME, ...environment }, stop && hurriedRenderingMs);
  let isCutShort = false;
  const isOver = (): boolean => {
    const isOverNow = stop?.(renderer.spentMs) ?? false;
    isCutShort ||= isOverNow;
    return isOverNow;
  };
  const isIgnored = (path: string): boolean => {
    const ignored = bytesOf(join(root, '.gitignore'), root);
    return ignored instanceof Buffer && isIgnoredBy(decodeText(ignored), path) === true;
  };
  // Files near the top matter most: they are read first, and a limit leaves out the deepest ones.
  let level = [''];
  for (let depth = 0; level.length > 0; depth += 1) {
    if (depth > maxDepth) {
      leave(`files below ${level[0]}`, `it is more than ${maxDepth} folders deep`, level[0]);
      break;
    }
    const below: string[] = [];
    for (const folder of level) {
      if (paths.length >= maxFiles) {
        leave(
          `files in ${folder} and in ${level.length + below.length - 1} more folders`,
          `one run looks at ${maxFiles} files; audit a folder of the project alone to see the rest`,
          folder,
        );
        below.length = 0;
        break;
      }
      if (isOver() && depth > 0) {
        leave('further files of the project', 'the time for reading was over; `--budget` gives more');
        below.length = 0;
        break;
      }
      try {
        const entries = readdirSync(join(root, folder), { withFileTypes: true });
        const { files, folders, outside, links } = sorted(entries, folder, root);
        for (const path of outside) leave(path, leadsOut);
        const kept = files.length > maxInFolder ? files.filter(isCodeOrSettings) : files;
        if (kept.length < files.length)
          leave(
            `some files in ${folder || '.'}`,
            `of more than ${maxInFolder} files, only code and settings are read`,
            folder,
          );
        for (const path of kept) {
          paths.push(path);
          if (!links.includes(path)) plain.add(path);
        }
        if (entries.some((entry) => entry.name === 'build' && entry.isDirectory()))
          paths.push(...imageFilesIn(posix.join(folder, 'build'), root, isIgnored));
        below.push(...folders);
      } catch (error) {
        const { code } = error as NodeJS.ErrnoException;
        leave(`files in ${folder || '.'}`, readFailure('the folder', code), folder);
      }
    }
    level = below;
  }
  const texts = new Map<string, string | null>();
  const isInside = (path: string) => path !== '..' && !path.startsWith('../') && !isAbsolute(path);
  return {
    paths: paths.toSorted(),
    leftOut,
    unread,
    get isCutShort() {
      return isCutShort;
    },
    name: basename(root),
    root,
    environment,
    renderer,
    text: (path) => {
      const at = withSlashes(normalize(path));
      if (!isInside(at)) return null;
      const known = texts.get(at);
      // Long files take long to parse, even when their text is cached.
      if (known !== undefined && ((known?.length ?? 0) < longLength || !isOver())) return known;
      // Files that aren't read by now are reported as skipped, so that all readers end soon.
      if (!topEnvFile.test(at) && isOver()) {
        leave('further files of the project', 'the time for reading was over; `--budget` gives more');
        return null;
      }
      const bytes = bytesOf(join(root, at), root, maxFileBytes, plain.has(at));
      if (bytes !== null && 'why' in bytes) leave(at, bytes);
      const read = bytes instanceof Buffer ? decodeText(bytes) : null;
      if (read !== null && hidesRedis(read)) {
        leave(at, 'it has zero bytes between its letters. Save it as UTF-8');
        texts.set(at, null);
        return null;
      }
      texts.set(at, read);
      if (read !== null) rememberSecretsIn(read);
      return read;
    },
    bytes: (path) => {
      const at = withSlashes(normalize(path));
      const bytes = isInside(at) ? bytesOf(join(root, at), root) : null;
      return bytes instanceof Buffer ? bytes : null;
    },
    lockText: (path) => {
      const at = withSlashes(normalize(path));
      const bytes = isInside(at) ? bytesOf(join(root, at), root, maxSearchedBytes) : null;
      if (bytes !== null && 'why' in bytes) leave(at, bytes);
      return bytes instanceof Buffer ? decodeText(bytes) : null;
    },
    kind: (path) => {
      try {
        const at = isAbsolute(path) ? path : join(root, path);
        const found = statSync(at);
        if (found.isDirectory()) return readdirSync(at).length === 0 ? 'empty-folder' : 'folder';
        return 'file';
      } catch {
        return null;
      }
    },
  };
}

/** Uploads and caches have numbers or hashes in their names. */
const isCodeOrSettings = (path: string): boolean =>
  !/\d/.test(basename(path)) || isSourceCode(path) || settings.test(basename(path)) || /\.ya?ml$/.test(path);

/** Only the versions in them count, and `lockText` has those. */
const lockFiles = new RegExp(
  '(?:^|/)(?:package-lock\\.json|npm-shrinkwrap\\.json|pnpm-lock\\.yaml|go\\.sum|' +
    '(?:yarn|composer|cargo|poetry|uv|pdm|pipfile|gemfile|mix|deno|bun|flake|packages)\\.lock(?:\\.json)?)$',
  'i',
);
const pages = /\.(?:css|html?)$/i;
const browserScripts = /(?:^|\/)(?:public|static|assets|wwwroot)\/.*\.[cm]?js$|[.-](?:min|bundle|chunk)\.[cm]?js$/i;
/** An address, or a variable that is read. Editors and sets of icons have the word alone. */
const connectsToRedis = /\b(?:redis|valkey)s?:\/\/|\benv\W{1,2}\w{0,40}(?:REDIS|VALKEY)/;

/** Whether a file that is too large to read may say which Redis is used. `search` gives its text, if it can. */
function mayMatter(path: string, search: () => string | null): boolean {
  if (lockFiles.test(path) || pages.test(path)) return false;
  const text = search();
  if (browserScripts.test(path)) return text !== null && connectsToRedis.test(text);
  return text === null || namesRedis.test(text);
}

/** Files that hold no settings: pictures, fonts, sounds, archives, compiled code. */
const data = new RegExp(
  '\\.(?:png|jpe?g|gif|svg|webp|avif|ico|bmp|tiff?|heic|psd|woff2?|ttf|otf|eot|mp[34]|m4[av]|mov|avi|mkv|webm|ogg|' +
    'wav|flac|pdf|docx?|xlsx?|pptx?|zip|gz|tgz|bz2|xz|zst|7z|rar|jar|war|class|pyc|o|a|so|dylib|dll|exe|wasm|bin|' +
    'dat|sqlite3?|db|rdb|aof|parquet|csv|tsv|map|snap|mo|po|pot)$',
  'i',
);

function sorted(
  entries: readonly Dirent[],
  folder: string,
  root: string,
): Record<'files' | 'folders' | 'outside' | 'links', string[]> {
  const found = { files: [] as string[], folders: [] as string[], outside: [] as string[], links: [] as string[] };
  for (const entry of entries) {
    const path = folder === '' ? entry.name : `${folder}/${entry.name}`;
    const linked = entry.isSymbolicLink() ? linkedFile(join(root, path)) : null;
    if (linked !== null) found.links.push(path);
    // A link to another file of the project is read as every program reads it.
    const isFile = entry.isFile() || linked?.startsWith(join(root, sep));
    if (isFile && !leftByFix.test(entry.name) && !data.test(entry.name)) found.files.push(path);
    else if (entry.isDirectory() && !isPassedOver(entry.name)) found.folders.push(path);
    else if (linked !== null && !isFile && settings.test(entry.name)) found.outside.push(path);
  }
  return found;
}

/** The file that a link leads to; otherwise null. Links to folders could form a cycle. */
function linkedFile(link: string): string | null {
  try {
    const real = realpathSync(link);
    return statSync(real).isFile() ? real : null;
  } catch {
    return null;
  }
}

/** No reader finds Redis in such a text, as in UTF-16 without a byte order mark. Other binary files don't matter. */
const hidesRedis = (text: string): boolean =>
  text.includes('\0') && !/redis|valkey/i.test(text) && /redis|valkey/i.test(text.replaceAll('\0', ''));

/** Null where there is none. A link to the outside of the project is not followed. */
function bytesOf(path: string, root: string, maxBytes = maxFileBytes, isResolved = false): Buffer | Obstacle | null {
  try {
    const real = isResolved ? path : realpathSync(path);
    if (real !== root && !real.startsWith(join(root, sep))) return { why: leadsOut };
    const found = statSync(real);
    if (!found.isFile()) return null;
    if (found.size <= maxBytes) return readFileSync(real);
    const search = () => (found.size <= maxSearchedBytes ? decodeText(readFileSync(real)) : null);
    if (maxBytes === maxFileBytes && !mayMatter(withSlashes(relative(root, path)), search)) return null;
    return { why: `it is larger than ${maxBytes / 2 ** 20} MiB, and such files are not read` };
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    return code === 'ENOENT' || code === 'ENOTDIR' ? null : readFailure('it', code);
  }
}
