import type { CloudFact } from '../../../../../facts/index.ts';
import { aws } from './aws.ts';
import { azure } from './azure.ts';
import { type ProviderClient, unable } from './client.ts';
import { google } from './google.ts';
import { railway } from './railway.ts';
import { redisCloud } from './redis-cloud.ts';
import { upstash } from './upstash.ts';

export type { InstanceReference, Limit, SecretAt } from './client.ts';

type Provider = CloudFact['instances'][number]['provider'];

/** One client for each provider: what it can do, in its own commands. */
const clients: Readonly<Record<Provider, ProviderClient>> = {
  google,
  aws,
  azure,
  railway,
  upstash,
  'redis-cloud': redisCloud,
  other: unable,
};

export const clientOf = ({ provider }: { provider: Provider }): ProviderClient => clients[provider];
