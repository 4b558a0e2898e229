/**
 * One number that a subject gave, by the name that Prometheus users know. A missing value gives no sample, and never 0.
 */
export interface Sample {
  readonly name: string;
  readonly labels?: Readonly<Record<string, string>>;
  readonly value: number;
}
