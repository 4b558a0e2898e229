/** Time for what hangs on the signal to close its connections and delete its key. */
const graceMs = 60;
/** Time for a command that takes back what it started: servers that save what they hold. */
const tidyingMs = 60_000;

const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

export interface Interrupts {
  signal: AbortSignal;
  /** Settles when the person asked to end and the time for tidying is over. Never before. */
  asked: Promise<void>;
  /** Runs `undo` at the first request, before anything else ends; until it is disposed of. */
  onInterrupt(undo: () => void): Disposable;
  /** Until it is disposed of, requests to end go to `handler` alone. */
  catchInterrupts(handler: (signal: string) => void): Disposable;
  /** From now on the command itself answers: it ends by its own work and says how it left things. */
  leaveToCommand(): void;
  /** From now on a closed terminal is no request to end. */
  outliveTerminal(): void;
  isTerminalClosed(): boolean;
  /** Another program runs in this terminal, and gets the signals. */
  stopListening(): void;
}

/** The first request to end aborts what runs; a second one does not wait for anything. */
export function listenForInterrupts(atOnce: () => void): Interrupts {
  const controller = new AbortController();
  const undoing = new Set<() => void>();
  let waitMs = graceMs;
  let catcher: ((signal: string) => void) | null = null;
  let outlivesTerminal = false;
  let isClosed = false;
  let stopListening = () => {};
  const asked = new Promise<void>((resolve) => {
    const onSignal = (name: string) => {
      isClosed ||= name === 'SIGHUP';
      if (catcher !== null) return catcher(name);
      // Both the shell and the system report a closed terminal, so it never counts as the second request.
      if (name === 'SIGHUP' && (outlivesTerminal || controller.signal.aborted)) return;
      if (controller.signal.aborted) return atOnce();
      for (const undo of undoing) undo();
      controller.abort();
      setTimeout(resolve, waitMs);
    };
    for (const name of signals) process.on(name, onSignal);
    stopListening = () => {
      for (const name of signals) process.off(name, onSignal);
    };
  });
  const onInterrupt = (undo: () => void): Disposable => {
    undoing.add(undo);
    return { [Symbol.dispose]: () => undoing.delete(undo) };
  };
  const catchInterrupts = (handler: (signal: string) => void): Disposable => {
    catcher = handler;
    // It may wait for a Ctrl-C that can't come any more.
    if (isClosed) handler('SIGHUP');
    return {
      [Symbol.dispose]: () => {
        catcher = null;
      },
    };
  };
  const leaveToCommand = () => {
    waitMs = tidyingMs;
  };
  const outliveTerminal = () => {
    outlivesTerminal = true;
  };
  return {
    signal: controller.signal,
    asked,
    onInterrupt,
    catchInterrupts,
    leaveToCommand,
    outliveTerminal,
    isTerminalClosed: () => isClosed,
    stopListening,
  };
}
