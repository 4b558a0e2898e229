import { usesOfPackage } from '../images/index.ts';
import type { DanglingReference, Program, Reader, ReadingProblem, Use } from '../reading.ts';
import { isPackageFile, packagesOf, readPackage } from './package-file.ts';
import { programsOf } from './programs.ts';
import { missingScripts } from './references.ts';

export { type Packages, packagesOf } from './package-file.ts';
export { missingScripts } from './references.ts';

/** Scripts of `package.json` that set a Redis or start one, and scripts that run others which do not exist. */
export const packageScriptsReader: Reader = {
  id: 'package-scripts',
  detect: isPackageFile,
  read(paths, files) {
    const problems: ReadingProblem[] = [];
    const programs: Program[] = [];
    const dangling: DanglingReference[] = [];
    const uses: Use[] = [];
    const packages = packagesOf(files);
    for (const path of paths) {
      const own = readPackage(path, files, problems);
      if (own === null) continue;
      programs.push(...programsOf(own, files));
      uses.push(...own.needs.flatMap(({ name, place }) => usesOfPackage(name, place)));
      for (const script of own.scripts.values()) {
        for (const { name, at } of missingScripts(script.text, own.folder, packages, files))
          dangling.push({ kind: 'script', name, by: script.name, place: script.at(at) });
      }
    }
    return { programs, uses, dangling, problems };
  },
};
