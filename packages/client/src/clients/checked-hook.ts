import type { AroundCommand } from './adapter.ts';
import { reportUnsupported } from './unsupported.ts';

/**
 * Installs a hook around the commands of a client, and checks that they really come that way: a method may exist, and
 * the library may no longer call it. The check is a PING that ends in the hook, so nothing is sent.
 */
export function installChecked(client: object, run: AroundCommand, install: (run: AroundCommand) => void): void {
  let hasArrived = false;
  let current: AroundCommand = () => {
    hasArrived = true;
    return Promise.reject(new Error('@rediscue/client has checked its hook.'));
  };
  install((words, send, slot) => current(words, send, slot));
  try {
    (client as { ping(): Promise<unknown> }).ping().catch(() => undefined);
  } catch {
    // Reported below.
  }
  current = run;
  if (!hasArrived)
    reportUnsupported(
      client,
      'the way this client sends commands',
      '`protect` gives them no deadline and no circuit breaker',
    );
}
