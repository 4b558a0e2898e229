export type Product = 'Redis' | 'Valkey';

/** A branch that neither list names is not known to have the flaw. */
interface Range {
  /** The first version that has it. Absent: not known, so it doesn't count for branches before 6.0. */
  since?: string;
  /** The first version with the fix, for each branch. */
  fixed: readonly string[];
  /** Branches that have it, and got no fix. */
  unfixed?: readonly string[];
}

/** How a server must be set up for a flaw to be usable. `bf` and `timeseries` are modules. */
export type Condition = 'tls' | 'cluster' | 'maxmemory-clients' | 'bf' | 'timeseries';

export interface Flaw extends Partial<Record<Product, Range>> {
  id: string;
  /** CVSS, as its issuer rates it. */
  score: number;
  /** Follows "a client can". */
  harm: string;
  needs: { login: boolean; commands?: readonly string[]; only?: Condition };
  /** Only what the makers document. */
  workaround: string | null;
  source: string;
  /** A distribution's first package with the fix, by `SYSTEM/SOURCE-PACKAGE`. */
  packages?: Readonly<Record<string, string>>;
}
