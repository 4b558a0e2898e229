import { dirname } from 'node:path/posix';
import { javascriptLibraries } from '../../clients/javascript.ts';
import { readCode } from '../code/reader.ts';
import type { DeclaredObject, Reader, ReadingProblem } from '../reading.ts';
import { clientsWithoutConnect } from './clients-without-connect.ts';
import { clusterLogins } from './cluster-logins.ts';
import { javascript } from './language.ts';
import { resolverOf, rootOf } from './modules.ts';
import { librariesIn, majorsIn } from './package-json.ts';
import { isPackagePath, isSourcePath } from './paths.ts';
import { customVariables, describedSettings } from './settings.ts';
import { isWorthParsing } from './worth-parsing.ts';

/** Reads JavaScript and TypeScript: where code connects to Redis, what it reads for that, and what it falls back to. */
export const javascriptReader: Reader = {
  id: 'javascript',
  detect: (path) => isSourcePath(path) || isPackagePath(path),
  read(paths, files) {
    const problems: ReadingProblem[] = [];
    const libraries = paths.filter(isPackagePath).flatMap((path) => librariesIn(path, files, problems));
    const sources = paths.filter((path) => !isPackagePath(path) && isWorthParsing(files.text(path)));
    const all = new Set(files.paths);
    const found: DeclaredObject[] = [];
    const majorOf = majorsIn(libraries);
    const code = readCode(sources, files, {
      language: javascript,
      libraries: javascriptLibraries,
      about: /./,
      helper: /(?!)/,
      resolve: resolverOf(files),
      partOf: (file) => rootOf(dirname(file), all),
      majorOf,
      made: (source, own) => {
        found.push(...clusterLogins(source, own), ...clientsWithoutConnect(source, own, files, majorOf));
        return customVariables(source, own);
      },
      more: describedSettings,
    });
    const objects = [...libraries.map(({ object }) => object), ...found];
    return { uses: code.uses, objects, problems: [...problems, ...code.problems] };
  },
};
