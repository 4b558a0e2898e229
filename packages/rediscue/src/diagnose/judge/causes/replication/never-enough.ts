/**
 * `min-replicas-to-write` with which `rediscue run stop-writes` stops all writes: no primary has this many replicas.
 */
export const neverEnough = 100_000;
