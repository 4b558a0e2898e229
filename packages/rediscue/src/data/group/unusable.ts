import { isRediscueError } from '../../common/errors/errors.ts';
import { ConnectionLost } from '../../redis/index.ts';

/** For `catch`: null if a server can't be used. An interruption and our own faults are thrown on. */
export const onlyIfUnusable =
  (signal: AbortSignal) =>
  (error: unknown): null => {
    signal.throwIfAborted();
    if (isRediscueError(error) || error instanceof ConnectionLost) return null;
    throw error;
  };
