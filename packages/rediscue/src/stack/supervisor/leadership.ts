import type { Leader } from '../decide/view.ts';
import { readState, writeState } from '../state-file.ts';
import type { NodeAnswer } from './questions.ts';
import type { Watch } from './watch.ts';

interface SavedLeadership {
  node: string;
  epoch: number;
  /** Missing in files of older versions. */
  history?: readonly string[];
  /** The last planned failover that was done or dropped. */
  answered: string | null;
}

/** The current primary: in memory for decisions, and on disk for the next supervisor. */
export class Leadership {
  readonly #file: string;
  #current: Leader | null = null;
  #answered: string | null = null;

  constructor(file: string) {
    this.#file = file;
    const saved = readState<SavedLeadership>(file);
    if (saved === null) return;
    this.#current = { name: saved.node, epoch: saved.epoch, history: saved.history ?? [] };
    this.#answered = saved.answered;
  }

  get current(): Leader | null {
    return this.#current;
  }
  get answered(): string | null {
    return this.#answered;
  }

  take(name: string, epoch: number): void {
    this.#current = { name, epoch, history: this.#current?.name === name ? this.#current.history : [] };
    this.#save();
  }

  /** Marks a request for a failover as answered, so that it is not repeated. */
  answer(request: string): void {
    this.#answered = request;
    this.#save();
  }

  /** The replication IDs of the primary's data. Replicas with one of them have the same data. */
  learn(nodes: readonly Watch<NodeAnswer>[]): void {
    const replication = nodes.find(({ member }) => member.name === this.#current?.name)?.answer?.replication;
    if (
      this.#current === null ||
      replication?.role !== 'primary' ||
      String(replication.history) === String(this.#current.history)
    )
      return;
    this.#current = { ...this.#current, history: replication.history };
    this.#save();
  }

  #save(): void {
    if (this.#current === null) return;
    const { name, epoch, history } = this.#current;
    writeState(this.#file, { node: name, epoch, history, answered: this.#answered } satisfies SavedLeadership);
  }
}
