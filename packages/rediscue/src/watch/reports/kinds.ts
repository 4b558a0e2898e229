/** The kinds of events that people and programs may report, and their results. */
export const reportedKinds = ['deployment', 'migration', 'change', 'note'] as const;
export const reportedResults = ['success', 'failed', 'rolled-back', 'started'] as const;
