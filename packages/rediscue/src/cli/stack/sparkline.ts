import type { Terminal } from '../command.ts';

/** One minute. */
const maxPoints = 60;
const bars = ['▁', '▂', '▃', '▄', '▅', '▆', '▇', '█'];

/** Commands per second in the last minute, as bars. */
export class Sparkline {
  readonly #terminal: Pick<Terminal, 'unicode' | 'width'>;
  readonly #values: (number | null)[] = [];

  constructor(terminal: Pick<Terminal, 'unicode' | 'width'>) {
    this.#terminal = terminal;
  }

  /** Null: no primary has answered. */
  add(value: number | null): void {
    this.#values.push(value);
    if (this.#values.length > maxPoints) this.#values.shift();
  }

  toString(): string {
    const { unicode, width } = this.#terminal;
    const most = Math.max(0, ...this.#values.map((value) => value ?? 0));
    const current = this.#values.at(-1)?.toLocaleString('en-US') ?? '-';
    const numbers = `${current} commands/s (at most ${most.toLocaleString('en-US')} in the last minute)`;
    if (!unicode) return numbers;
    const room = Math.max(0, width - numbers.length - 4);
    const drawn = this.#values
      .slice(Math.max(0, this.#values.length - room))
      .map((value) => (value === null ? ' ' : bars[Math.ceil((value / Math.max(1, most)) * (bars.length - 1))]));
    return `${drawn.join('')}  ${numbers}`;
  }
}
