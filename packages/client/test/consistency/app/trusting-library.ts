/** The library with sessions that a process accepts from memory for as long as it is cut off. */
import * as library from '../../../src/index.ts';

export * from '../../../src/index.ts';

export const createSessions: typeof library.createSessions = (redis, options) =>
  library.createSessions(redis, { ...options, trustMemory: '1d' });
