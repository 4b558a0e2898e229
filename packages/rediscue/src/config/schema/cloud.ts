import { z } from 'zod';
import { regionText, text } from './text.ts';

const region = (what: string, example: string) =>
  regionText()
    .optional()
    .meta({ description: what, examples: [example] });
const project = (what: string, example: string) =>
  text('a name or id')
    .optional()
    .meta({ description: what, examples: [example] });
const services = (what: string, example: string[]) =>
  z
    .array(text('a name'))
    .optional()
    .meta({
      description: `${what} that run this app. Default: those whose variables lead to its Redis.`,
      examples: [example],
    });

/** The cloud resources to inspect, by provider. */
export const Clouds = z
  .strictObject(
    {
      google: z
        .strictObject({
          project: project('Default: the project of gcloud.', 'shop'),
          region: region('The region of the Cloud Run services. Default: all regions.', 'europe-west1'),
          services: services('Cloud Run services', ['api', 'worker']),
        })
        .meta({ description: 'Google Cloud, with the login of `gcloud`.' }),
      aws: z
        .strictObject({
          profile: project('A profile of `~/.aws/config`. Default: AWS_PROFILE.', 'production'),
          region: region('Default: the region of `aws`, and that in the host name of your Redis.', 'eu-central-1'),
          services: services('ECS services and Lambda functions', ['api', 'shop/worker']),
        })
        .meta({ description: 'AWS, with the login of `aws`.' }),
      azure: z
        .strictObject({
          subscription: project('Default: the subscription of az.', '00000000-0000-0000-0000-000000000000'),
          group: project(
            "The resource group of the app. Default: the Container Apps that use this project's Redis.",
            'shop',
          ),
        })
        .meta({ description: 'Azure, with the login of `az`.' }),
      railway: z
        .strictObject({
          project: project('Default: the project that `railway link` chose for this folder.', 'shop'),
          environment: project('Default: the environment of `railway link`.', 'production'),
        })
        .meta({ description: 'Railway, with the login of `railway`.' }),
      upstash: z
        .strictObject({})
        .meta({ description: 'Upstash, with the login of `upstash`, or UPSTASH_EMAIL and UPSTASH_API_KEY.' }),
      'redis-cloud': z
        .strictObject({})
        .meta({ description: 'Redis Cloud, with REDISCLOUD_ACCESS_KEY and REDISCLOUD_SECRET_KEY.' }),
    },
    { error: 'a map of providers: google, aws, azure, railway, upstash, redis-cloud' },
  )
  .partial()
  .meta({
    description:
      'Cloud providers that `diagnose` and `verify` ask, read-only, as with `--cloud`. Each uses the login of its ' +
      'own command line client.',
    examples: [{ google: { project: 'shop', region: 'europe-west1' } }],
  });
