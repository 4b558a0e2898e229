export interface Measurement {
  at: number;
  value: number;
  /** How often it is measured. */
  everyMs: number;
}

/** The kept state of one series, for one kind of measure over one length of time. */
export interface Window {
  add(at: number, value: number, before: Measurement | undefined): void;
  /** Nothing where the data does not suffice. */
  read(at: number, isCurrent: boolean): number | undefined;
  /** All that it remembers: to be exported, and filled when it is restored. */
  readonly state: readonly number[][];
}

export interface WindowNeed {
  kind: 'rate' | 'increase' | 'changes' | 'share-of-time' | 'average' | 'p99' | 'trend';
  seconds: number;
}
