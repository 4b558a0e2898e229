/** Limits that causes and alert rules share, so that a diagnosis and an alert never disagree. */
export const thresholds = {
  /** A share of `maxmemory`. */
  memoryShare: 0.8,
  /** A share of `maxclients`. */
  connectionShare: 0.9,
  /** Reads that find their key, where keys are evicted. */
  hitShare: 0.9,
  /** Time since a replica acknowledged. */
  replicaLagSeconds: 10,
  /** Until a certificate ends. */
  certificateDays: 30,
  /** A stall that people notice. */
  stallMs: 100,
  /** The share of one core that the thread for commands uses. */
  mainThreadShare: 0.85,
  /** Resident memory against the memory in use. */
  fragmentation: 1.5,
  /** Refused logins or commands; fewer may be one client with an old password. */
  refusals: 5,
  /** Full copies by replicas, or restarts, that follow each other. */
  repeats: 3,
} as const;
