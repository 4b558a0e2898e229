import type { Source } from '../../../diagnose/judge/causes/alerts/index.ts';
import { probeSeconds } from '../../../diagnose/judge/causes/alerts/index.ts';
import type { Deployment } from '../deployment.ts';
import { ports } from '../monitoring/ports.ts';
import { serverContainers } from '../server/containers.ts';
import { yamlText } from '../yaml.ts';
import { duration } from './promql.ts';

/**
 * The scrape targets. Only what the description contains, so that no graph stays empty and no target is always down.
 */
export function scrapedSources({ tls, applications }: Deployment): Source[] {
  return [
    'scrape',
    'probe',
    'server',
    'sentinel',
    'host',
    'alertmanager',
    ...(tls ? (['certificate'] as const) : []),
    ...(applications.length > 0 ? (['application', 'agent'] as const) : []),
  ];
}

export function prometheusConfiguration(deployment: Deployment): string {
  const { name, tls, applications } = deployment;
  // Containers of one compose project run on one machine.
  const labels = { group: name, host: name };
  const at = (port: number, host: string) => `${host}:${port}`;
  const members = serverContainers(deployment).map((each) => ({
    isSentinel: each.name.startsWith(`${name}-sentinel-`),
    address: at(each.ports[0]?.port ?? 0, each.name),
  }));
  const [nodes, sentinels] = [false, true].map((wanted) =>
    members.filter(({ isSentinel }) => isSentinel === wanted).map(({ address }) => address),
  ) as [string[], string[]];
  const scheme = tls ? 'rediss' : 'redis';
  return yamlText(
    {
      global: { scrape_interval: '15s', evaluation_interval: '15s' },
      rule_files: ['rules.yml'],
      alerting: { alertmanagers: [{ static_configs: [{ targets: [at(ports.alertmanager, 'alertmanager')] }] }] },
      scrape_configs: [
        throughExporter('redis', nodes, { scheme, labels }),
        ...(sentinels.length > 0 ? [throughExporter('sentinel', sentinels, { scheme, labels })] : []),
        {
          job_name: 'host',
          static_configs: [{ targets: [at(ports.hostExporter, 'host-exporter')], labels: { host: name } }],
        },
        ...(tls ? [certificates([...nodes, ...sentinels], labels)] : []),
        ...(applications.length > 0
          ? [
              {
                job_name: 'application',
                static_configs: [{ targets: applications }],
                metric_relabel_configs: [withUnit],
              },
            ]
          : []),
        {
          job_name: 'monitoring',
          static_configs: [
            {
              targets: [
                at(ports.prometheus, 'localhost'),
                at(ports.alertmanager, 'alertmanager'),
                at(ports.grafana, 'grafana'),
                at(ports.loki, 'loki'),
                at(ports.jaegerMetrics, 'jaeger'),
              ],
            },
          ],
        },
      ],
    },
    'Written by `rediscue render`.',
  );
}

/** The exporter of OpenTelemetry for Node.js leaves the unit out of the names of histograms. */
const withUnit = {
  source_labels: ['__name__'],
  regex: '(http_server_request_duration|db_client_(?:operation_duration|connection_create_time))_(sum|count|bucket)',
  target_label: '__name__',
  replacement: '${1}_seconds_${2}',
};

/** One exporter asks all servers, often enough for alerts within 30 s. */
export const throughExporter = (
  job: string,
  addresses: readonly string[],
  {
    scheme,
    labels,
    exporter = 'redis-exporter',
  }: { scheme: string; labels: Record<string, string>; exporter?: string },
) => ({
  job_name: job,
  scrape_interval: duration(probeSeconds),
  scrape_timeout: duration(probeSeconds - 1),
  metrics_path: '/scrape',
  static_configs: [{ targets: addresses.map((address) => `${scheme}://${address}`), labels }],
  relabel_configs: [
    { source_labels: ['__address__'], target_label: '__param_target' },
    { source_labels: ['__address__'], regex: '[a-z]+://(.+)', target_label: 'instance' },
    { target_label: '__address__', replacement: `${exporter}:${ports.redisExporter}` },
  ],
});

const certificates = (addresses: readonly string[], labels: Record<string, string>) => ({
  job_name: 'certificate',
  metrics_path: '/probe',
  params: { module: ['certificate'] },
  static_configs: [{ targets: addresses, labels }],
  relabel_configs: [
    { source_labels: ['__address__'], target_label: '__param_target' },
    { source_labels: ['__address__'], target_label: 'instance' },
    { target_label: '__address__', replacement: `certificate-exporter:${ports.certificateExporter}` },
  ],
});
