import { dirname } from 'node:path/posix';
import { findNodeAtLocation, type Node as JsonNode, parseTree } from 'jsonc-parser';
import type { ObjectOf } from '../../../../facts/index.ts';
import { libraryOfPackage } from '../../clients/javascript.ts';
import { linesOf } from '../lines.ts';
import type { Files, ReadingProblem } from '../reading.ts';
import { tooDeepJsonAt } from '../settings/index.ts';

/** A library for Redis that a `package.json` asks for. */
interface CodeLibrary {
  object: ObjectOf<'code-library'>;
  /** The requested version: a range, a tag, or the address of a repository. */
  version: string;
}

const sections = ['dependencies', 'optionalDependencies', 'peerDependencies', 'devDependencies'] as const;

/** Packages that use Redis only together with others, or only in some of their uses. */
const general = /^(?:@nestjs\/(?:common|cache-manager)|cache-manager|keyv|bun|unstorage.*|rate-limiter-flexible)$/;

/** Major versions by what the nearest `package.json` asks for: `^5.1.0`, `~4`, `npm:redis@4`. */
export function majorsIn(libraries: readonly CodeLibrary[]): (name: string, file: string) => number | null {
  const asked = new Map(libraries.map(({ object, version }) => [`${object.data.folder} ${object.name}`, version]));
  return (name, file) => {
    for (let folder = dirname(file); ; folder = dirname(folder)) {
      const version = asked.get(`${folder} ${name}`);
      if (version !== undefined) return Number(/^(?:npm:\S+@)?[\^~v=]?(\d+)(?:\.|$)/.exec(version)?.[1] ?? 0) || null;
      if (folder === '.' || folder === '/') return null;
    }
  };
}

/** Reads the libraries of one `package.json`. */
export function librariesIn(file: string, files: Files, problems: ReadingProblem[]): CodeLibrary[] {
  const text = files.text(file);
  if (text === null || text.length > 400_000 || !/redis|valkey|bull|redlock|kue|bee-queue|resque|keyv|rsmq/i.test(text))
    return [];
  const lines = linesOf(file, text);
  const deep = tooDeepJsonAt(text);
  if (deep !== null) {
    problems.push({ place: lines.at(deep), why: 'this is nested too deeply to be read' });
    return [];
  }
  const errors: { error: number; offset: number; length: number }[] = [];
  const root = parseTree(text, errors, { allowTrailingComma: true });
  const [broken] = errors;
  if (broken)
    problems.push({
      place: lines.at(broken.offset),
      why: 'this is no JSON from here on, so dependencies behind it may be missing',
    });
  if (!root) return [];
  const found: CodeLibrary[] = [];
  const seen = new Set<string>();
  for (const section of sections) {
    for (const property of findNodeAtLocation(root, [section])?.children ?? []) {
      const [key, value] = (property.children ?? []) as (JsonNode | undefined)[];
      if (typeof key?.value !== 'string' || typeof value?.value !== 'string' || seen.has(key.value)) continue;
      const library = general.test(key.value) ? null : libraryOfPackage(key.value);
      if (!library) continue;
      seen.add(key.value);
      const data = {
        use: library.use?.toLowerCase() ?? null,
        folder: dirname(file),
        development: section === 'devDependencies',
      };
      found.push({
        object: { kind: 'code-library', name: key.value, place: lines.at(value.offset), data },
        version: value.value,
      });
    }
  }
  return found;
}
