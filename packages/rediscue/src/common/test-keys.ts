/** One for the whole process: each part of the published program has its own copy of this module. */
const mark = Symbol.for('rediscue.test-key');

/** Call this before a test key is written. */
export const noteTestKey = (): void => void Object.assign(globalThis, { [mark]: true });

/** Whether this process may have written a test key. */
export const hasWrittenTestKey = (): boolean => mark in globalThis;
