import { text } from '../../redis/index.ts';
import type { RunServer } from '../server.ts';

/** Writes continue after this time, whatever happens to us. */
const pauseMs = 10_000;
const renewMs = 3000;

/** Null if the server refuses. */
export async function pauseWrites(at: RunServer): Promise<AsyncDisposable | null> {
  // Without the signal, because an interruption must end the pause, too. The step may have stopped the server.
  const send = (...words: string[]) =>
    at.connection.call(['CLIENT', ...words], { timeoutMs: pauseMs }).catch(() => null);
  const pause = () => send('PAUSE', String(pauseMs), 'WRITE');
  if (text(await pause()) !== 'OK') return null;
  const renewal = setInterval(pause, renewMs);
  return {
    [Symbol.asyncDispose]: async () => {
      clearInterval(renewal);
      await send('UNPAUSE');
    },
  };
}
