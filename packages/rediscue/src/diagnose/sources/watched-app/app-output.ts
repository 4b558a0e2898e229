import type { Readable } from 'node:stream';
import { MaskedStream, type Secrets } from './masked-stream.ts';

export type StreamName = 'stdout' | 'stderr';

/** Output waits this long, so that a password that the app has just sent to Redis is known when it is masked. */
const delayMs = 20;
/** After this time without a line end, the start of the line is shown. */
const idleMs = 200;
const maxWaiting = 256 * 1024;

/** Passes the app's output on, masked and in order. An app that writes faster than that has to wait. */
export class AppOutput {
  readonly #streams: Record<StreamName, { from: Readable; masked: MaskedStream }>;
  readonly #show: (stream: StreamName, text: string) => void;
  #waiting: [StreamName, string][] = [];
  #size = 0;
  #timer: NodeJS.Timeout | undefined;
  #isHeld = false;

  constructor(
    from: Record<StreamName, Readable>,
    secrets: Secrets,
    to: { raw(stream: StreamName, text: string): void; masked(stream: StreamName, text: string): void },
  ) {
    const follow = (name: StreamName) => {
      from[name].setEncoding('utf8').on('error', () => undefined);
      from[name].on('data', (text: string) => {
        to.raw(name, text);
        this.#add(name, text);
      });
      return { from: from[name], masked: new MaskedStream(secrets) };
    };
    this.#streams = { stdout: follow('stdout'), stderr: follow('stderr') };
    this.#show = (stream, text) => {
      if (text !== '') to.masked(stream, text);
    };
  }

  /** Whether all that the app wrote has been read. */
  get isComplete(): boolean {
    return Object.values(this.#streams).every(({ from }) => from.readableEnded || from.destroyed);
  }

  /** While a question is on the screen, nothing is shown. */
  hold(isHeld: boolean): void {
    if (!isHeld) this.#isHeld = false;
    this.flush();
    this.#isHeld = isHeld;
  }

  flush(): void {
    clearTimeout(this.#timer);
    if (this.#isHeld) return;
    for (const [name, text] of this.#waiting) this.#show(name, this.#streams[name].masked.add(text));
    this.#waiting = [];
    this.#size = 0;
    for (const { from } of Object.values(this.#streams)) from.resume();
    this.#timer = setTimeout(() => this.#showRest('peek'), idleMs);
  }

  end(): void {
    this.hold(false);
    clearTimeout(this.#timer);
    this.#showRest('end');
    this.#isHeld = true;
  }

  #add(name: StreamName, text: string): void {
    if (this.#waiting.push([name, text]) === 1) {
      clearTimeout(this.#timer);
      this.#timer = setTimeout(() => this.flush(), delayMs);
    }
    this.#size += text.length;
    if (this.#size >= maxWaiting) this.#streams[name].from.pause();
  }

  #showRest(how: 'peek' | 'end'): void {
    if (this.#isHeld) return;
    for (const name of ['stdout', 'stderr'] as const) this.#show(name, this.#streams[name].masked[how]());
  }
}
