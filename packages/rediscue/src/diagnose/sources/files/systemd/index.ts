import { distinctProblems } from '../distinct-problems.ts';
import type { Reader, ReadingProblem } from '../reading.ts';
import { programOf } from './program.ts';
import { isUnitFile, readUnits } from './units.ts';

/** Services of systemd with their drop-ins. Units that the project holds twice (for two hosts) are two. */
export const systemdReader: Reader = {
  id: 'systemd',
  detect: isUnitFile,
  read(paths, files) {
    const read = readUnits(paths, files);
    const problems: ReadingProblem[] = [...read.problems];
    const programs = read.units.map((unit) => programOf(unit, files, problems));
    return { programs, files: read.units.map(({ file }) => file), problems: distinctProblems(problems) };
  },
};
