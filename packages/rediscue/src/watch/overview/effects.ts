/** The effect of a fault on a client: in the present tense for the first page, and in the past tense for reports. */
export const effectTexts = {
  unreachable: { now: "Can't reach Redis", past: "couldn't reach Redis" },
  'read-only': { now: 'Can read, but not write', past: "couldn't write to Redis" },
  'no-answers': { now: "Can't get answers", past: 'got no answers from Redis' },
  'no-new-connections': { now: 'Connected, but new connections are refused', past: 'got no new connections to Redis' },
  'no-new-primary': { now: "Can't reach the new primary", past: null },
  /** By the application's own metrics. */
  'reports-fault': { now: "Can't use Redis", past: null },
  /** The settings of this project's application keep it from Redis. */
  'own-settings': { now: 'It uses', past: "couldn't use Redis" },
} as const;

export type Effect = keyof typeof effectTexts;
