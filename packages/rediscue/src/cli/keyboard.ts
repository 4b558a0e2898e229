import { emitKeypressEvents, type Key } from 'node:readline';

/**
 * Single keys of the terminal, by their names: `q`, `up`, `return`. Ctrl-C and Ctrl-Z work as usual, and the terminal
 * is as before when it is disposed of. Without a terminal at standard input, no key comes.
 */
export class Keyboard implements Disposable {
  readonly #onKey: (name: string) => void;
  readonly #onResize: () => void;

  constructor(onKey: (name: string) => void, onResize: () => void) {
    this.#onKey = onKey;
    this.#onResize = onResize;
    process.stdout.on('resize', onResize);
    if (!process.stdin.isTTY) return;
    emitKeypressEvents(process.stdin);
    process.stdin.on('keypress', this.#pressed);
    // A terminal that was closed takes no settings.
    process.stdin.on('error', () => undefined);
    // This has to happen before a Screen stops the process.
    process.prependListener('SIGTSTP', this.#release);
    process.on('SIGCONT', this.#take);
    this.#take();
  }

  readonly #take = () => void process.stdin.setRawMode(true).resume();
  readonly #release = () => void process.stdin.setRawMode(false).pause();

  readonly #pressed = (_: string | undefined, { name, ctrl }: Key) => {
    if (!ctrl) return this.#onKey(name ?? '');
    if (name === 'c') process.kill(process.pid, 'SIGINT');
    if (name === 'z' && process.platform !== 'win32') process.kill(process.pid, 'SIGTSTP');
  };

  [Symbol.dispose](): void {
    process.stdout.off('resize', this.#onResize);
    if (!process.stdin.isTTY) return;
    process.stdin.off('keypress', this.#pressed);
    process.off('SIGTSTP', this.#release);
    process.off('SIGCONT', this.#take);
    this.#release();
  }
}
