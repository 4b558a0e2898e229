import { statSync } from 'node:fs';
import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** A smaller file often only calls a long suite that is written elsewhere, such as the journey through all commands. */
const callerBytes = 1500;

/** Without earlier timings, vitest runs small files last, and the run would end with one long test on one processor. */
export class Sequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const isCaller = ({ moduleId }: TestSpecification): number => Number(statSync(moduleId).size < callerBytes);
    return (await super.sort(files)).toSorted((one, other) => isCaller(other) - isCaller(one));
  }
}
