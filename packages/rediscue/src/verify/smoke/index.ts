import type { VerifyCheck } from '../check.ts';
import app from './app.ts';
import metrics from './metrics.ts';
import redis from './redis.ts';

/** What scripts for health checks test. Each runs, whatever the others say. */
export const smokeChecks: readonly VerifyCheck[] = [redis, app, metrics];
