import { basename, dirname } from 'node:path/posix';
import { isOwnSource } from '../path-kinds.ts';
import type { Files } from '../reading.ts';
import { isWithin } from './app-root.ts';

const jvm = { manifest: /^(?:pom\.xml|build\.gradle(?:\.kts)?)$/, source: /\.(?:java|kt|scala|groovy)$/ };

/**
 * Build tools whose modules are programs or libraries, and what makes one a program. The first that a project has
 * counts.
 */
const kinds = [
  // Beside Spring Boot, other `main` methods are small tools that don't read its settings.
  { ...jvm, main: /^[ \t]*(?:@[\w.]*SpringBootApplication\b|[\w .]*\bSpringApplication\.run\()/m },
  { ...jvm, main: /^[ \t]*(?:\w+ )*(?:void|fun|def) main\s*\(/m },
  { manifest: /\.csproj$/, source: /(?:^|\/)(?:Program|Startup)\.cs$/, main: /\S/ },
  { manifest: /^Cargo\.toml$/, source: /(?:^|\/)(?:main|bin\/.*)\.rs$/, main: /\bfn main\b/ },
] as const;

/** Whether a folder is a module without an entry point, in a project where another module has one. */
export function isLibraryModule(folder: string, files: Files): boolean {
  if (folder === '.') return false;
  const own = files.paths.filter((path) => isWithin(path, folder));
  const names = own.filter((path) => dirname(path) === folder).map((path) => basename(path));
  for (const { manifest, source, main } of kinds) {
    if (!names.some((name) => manifest.test(name))) continue;
    const starts = (path: string) => source.test(path) && isOwnSource(path) && main.test(files.text(path) ?? '');
    if (own.some(starts)) return false;
    if (files.paths.some(starts)) return true;
  }
  return false;
}
