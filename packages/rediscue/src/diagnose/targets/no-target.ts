import type { NotChecked, ObjectOf } from '../../facts/index.ts';
import type { ProjectModel } from '../sources/files/project/index.ts';

/** No target was given and none is declared: there is no server to check. */
export class NoTarget extends Error {
  /** Files that couldn't be read, and may name one. */
  readonly notChecked: readonly NotChecked[];
  /** A Redis that is declared, but seems unused. */
  readonly unused: ObjectOf<'unused-redis'> | undefined;
  constructor(notChecked: readonly NotChecked[], model: ProjectModel | null) {
    super('no Redis URL found in the environment or in this project');
    this.notChecked = notChecked;
    this.unused = model?.objects.find((object) => object.kind === 'unused-redis');
    this.name = 'NoTarget';
  }
}
