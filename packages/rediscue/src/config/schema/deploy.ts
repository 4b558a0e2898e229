import { z } from 'zod';
import { Agent } from './deploy-agent.ts';
import { DeployedApp } from './deploy-app.ts';
import { Cloud } from './deploy-cloud.ts';
import { Postgres } from './deploy-postgres.ts';
import { flag, text } from './text.ts';

const label =
  'a name of at most 40 lowercase letters, digits and hyphens that starts with a letter ' +
  "and doesn't end with a hyphen, such as shop-redis";
const operators = 'cert-manager or prometheus-operator';
const size = 'a size such as 512mb or 2gb';
const host = 'the host name or IP address of a machine';
const subnet = 'a private network of 256 addresses, such as 10.213.7.0/24';
const exampleAddress = 'shop.internal:9464';
const address = `an address with its port, such as ${exampleAddress}`;
const channels = ['slack', 'mattermost', 'discord', 'teams', 'pagerduty', 'webhook'] as const;
const channel = (description: string) =>
  z
    .enum(channels, { error: channels.join(', ') })
    .optional()
    .meta({ description, default: 'slack' });
const bytesText = () => text(size).regex(/^[1-9]\d*(kb|mb|gb|tb|ki|mi|gi|ti)b?$/i, { error: size });

/** Settings that a rendered stack needs in addition to those of `rediscue up`. One key for each subject. */
export const Deploy = z
  .strictObject(
    {
      name: text(label)
        .regex(/^[a-z]([a-z0-9-]{0,38}[a-z0-9])?$/, { error: label })
        .optional()
        .meta({ description: 'Name of the stack, used for its project, namespace and services.', default: 'redis' }),
      image: text('an image with its version, such as redis:8.2.13-alpine')
        .regex(/^[a-z0-9][\w./:-]*(:[\w.-]+|@sha256:[0-9a-f]{64})$/, {
          error: 'an image with its version, such as redis:8.2.13-alpine',
        })
        .optional()
        .meta({
          description: 'Image of servers and Sentinels. Default: that of the rendered stack, or a pinned official one.',
          examples: ['valkey/valkey:8.1.13-alpine'],
        }),
      memory: bytesText().optional().meta({
        description: 'Memory limit of each server. `maxmemory` is 75 % of it, unless `directives` say otherwise.',
        default: '2gb',
      }),
      storage: bytesText().optional().meta({ description: 'Size of the volume of each server.', default: '10gb' }),
      subnet: text(subnet)
        .regex(/^(10|172|192)(\.\d{1,3}){2}\.0\/24$/, { error: subnet })
        .optional()
        .meta({
          description: 'Network of the containers on one machine. Default: a private network.',
          examples: ['10.213.7.0/24'],
        }),
      hosts: z
        .array(text(host).regex(/^[A-Za-z0-9][A-Za-z0-9.:-]*$/, { error: host }), { error: 'a list of machines' })
        .min(1, { error: 'a list of machines' })
        .refine((all) => new Set(all).size === all.length, { error: 'different machines' })
        .optional()
        .meta({
          description: 'Machines that run the servers, for systemd. Default: only this one.',
          examples: [['10.0.0.1', '10.0.0.2', '10.0.0.3']],
        }),
      proxy: flag()
        .optional()
        .meta({
          description:
            'Run HAProxy with one address that leads to the primary, for apps that know nothing of Sentinels. ' +
            'Default: as it was last rendered. A first rendering has it if there is no `stack` section.',
          examples: [true],
        }),
      operators: z
        .array(z.enum(['cert-manager', 'prometheus-operator'], { error: operators }), { error: `a list: ${operators}` })
        .optional()
        .meta({
          description:
            'Operators in your Kubernetes cluster. cert-manager creates certificates, prometheus-operator ' +
            'collects metrics.',
          examples: [['cert-manager']],
        }),
      monitoring: flag().optional().meta({
        description: 'Also write files for Prometheus, Alertmanager, Grafana, logs and traces.',
        default: false,
      }),
      agent: Agent.optional(),
      postgres: Postgres.optional(),
      cloud: Cloud.optional(),
      app: DeployedApp.optional(),
      applications: z
        .array(text(address).regex(/^[\w.-]+:\d{1,5}$/, { error: address }), {
          error: `a list of addresses such as [${exampleAddress}]`,
        })
        .optional()
        .meta({
          description: "Addresses of your apps' metrics, as seen by Prometheus. Each app gets alerts and a dashboard.",
          examples: [[exampleAddress]],
        }),
      alerts: z
        .strictObject(
          {
            page: channel('For urgent alerts.'),
            ticket: channel('For alerts that can wait.'),
          },
          { error: 'a map of `page` and `ticket`' },
        )
        .optional()
        .meta({
          description: 'Where Alertmanager sends alerts. Its address or key goes into a separate file.',
        }),
    },
    { error: 'a map of settings' },
  )
  .meta({ description: 'More settings for `rediscue render`.' });
export type AlertChannel = (typeof channels)[number];
