import type { VerifyCheck } from '../check.ts';
import app from './app.ts';
import metrics from './metrics.ts';
import redis from './redis.ts';

/** The checks of a typical health script. Each runs, even after another has failed. */
export const smokeChecks: readonly VerifyCheck[] = [redis, app, metrics];
