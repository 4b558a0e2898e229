import type { ObjectKind, ObjectOf } from '../../../facts/index.ts';
import type { DeclaredObject } from './reading.ts';

/** Objects that a reader makes as facts keep them. */
export const ofKind = <K extends ObjectKind>(objects: readonly DeclaredObject[] = [], kind: K): ObjectOf<K>[] =>
  objects.filter((object) => object.kind === kind) as ObjectOf<K>[];
