import { renderErrors } from '../errors.ts';
import { expression } from './hcl.ts';
import { type CloudDeployment, directivesAt, guarded, type Plan, variable } from './plan.ts';

/** One global database: every read region has a copy of the primary. */
export function upstash(deployment: CloudDeployment): Plan {
  const { name, topology, cloud } = deployment;
  if (topology === 'cluster')
    throw renderErrors.cannotRender({
      setting: 'stack.topology',
      why: 'Upstash has no Redis Cluster: it divides the keys itself, behind one address',
      right: 'Leave it out, or set stack.deploy.cloud.provider to aws.',
    });
  const { settings, byHand } = directivesAt('Upstash', deployment, new Set(['maxmemory-policy']));
  const database = 'upstash_redis_database.redis';
  return {
    providers: { upstash: { source: 'upstash/upstash', version: '~> 2.0' } },
    blocks: [
      variable('upstash_email', expression('string'), 'Account at Upstash.'),
      variable('upstash_api_key', expression('string'), 'Its key for the API.', { sensitive: true }),
      variable('upstash_budget', expression('number'), 'Monthly limit in US dollars. Upstash throttles beyond it.', {
        default: 20,
      }),
      {
        type: 'provider',
        labels: ['upstash'],
        attributes: { email: expression('var.upstash_email'), api_key: expression('var.upstash_api_key') },
      },
      {
        type: 'resource',
        labels: ['upstash_redis_database', 'redis'],
        attributes: {
          database_name: name,
          region: 'global',
          primary_region: cloud.region,
          read_regions: cloud.readRegions,
          tls: true,
          eviction: settings['maxmemory-policy'] !== 'noeviction',
          auto_scale: true,
          budget: expression('var.upstash_budget'),
        },
        blocks: [guarded],
      },
    ],
    endpoint: expression(`${database}.endpoint`),
    port: expression(`${database}.port`),
    password: expression(`${database}.password`),
    byHand: [
      'Set TF_VAR_upstash_email and TF_VAR_upstash_api_key in your environment.',
      'At $20 a month, Upstash throttles the database until the next month. TF_VAR_upstash_budget changes that limit.',
      ...byHand,
    ],
  };
}
