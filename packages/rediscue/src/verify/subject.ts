import type { VerifySettings } from '../config/schema/index.ts';
import type { Report } from '../diagnose/report/contract.ts';
import type { Facts } from '../facts/index.ts';
import type { Target } from '../redis/target/index.ts';
import type { Channel } from '../watch/notices/channels.ts';
import type { SharedRedis } from './shared-redis.ts';
import type { UsedRedis } from './used-redis.ts';

/** What is verified: an environment of the project, as it was found when the run began. */
export interface Subject {
  /** Such as `staging`; null if none was named. */
  environment: string | null;
  /** Every Redis that the app uses there. Never empty. */
  redis: readonly [UsedRedis, ...UsedRedis[]];
  /** Those that production names too. */
  shared?: readonly SharedRedis[];
  /** Addresses of the app itself; null if none is known. */
  app: AppAddresses;
  /** Where `rediscue watch` sends alerts. */
  channels: readonly Channel[];
  /** `verify` of rediscue.yaml. */
  settings: VerifySettings;
  /** What a diagnosis found before the first check. */
  report: Report;
  facts: Facts;
  /** The present facts about servers that the first diagnosis didn't reach. */
  inspect(target: Target): Promise<Facts>;
  /** The project's folder. Commands run there. */
  folder: string;
  variables: Readonly<Record<string, string | undefined>>;
  /** A variable of the environment, or of an env file beside rediscue.yaml. */
  variable(name: string): string | undefined;
  signal: AbortSignal;
}

export interface AppAddresses {
  url: string | null;
  health: string | null;
  metrics: string | null;
}
