import type { Deployment } from '../deployment.ts';

/** A server that is told to stop hands its role over, waits for replicas (see hand-over.sh), and writes a snapshot. */
export const stopSeconds = 120;

/**
 * How long a server may need until it is ready: it loads its own files, copies its primary's data, and loads that. Two
 * minutes for each GiB allow for a slow disk.
 */
export const startSeconds = ({ memoryBytes }: Pick<Deployment, 'memoryBytes'>): number =>
  60 + 120 * Math.ceil(memoryBytes / 1024 ** 3);

/** The longest that it takes to restart all servers, one by one, and the Sentinels. */
export const rolloutSeconds = (deployment: Deployment): number =>
  deployment.primaries * (1 + deployment.replicas) * (stopSeconds + startSeconds(deployment)) +
  deployment.sentinels * 60;
