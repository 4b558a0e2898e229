import { basename } from 'node:path/posix';
import type { IProbe } from '@kubernetes-models/prometheus-operator/monitoring.coreos.com/v1/Probe';
import type { IPrometheusRule } from '@kubernetes-models/prometheus-operator/monitoring.coreos.com/v1/PrometheusRule';
import type { IDeployment } from 'kubernetes-models/apps/v1/Deployment';
import type { INetworkPolicy } from 'kubernetes-models/networking.k8s.io/v1/NetworkPolicy';
import type { IConfigMap } from 'kubernetes-models/v1/ConfigMap';
import type { IService } from 'kubernetes-models/v1/Service';
import { parse } from 'yaml';
import { probeSeconds } from '../../../diagnose/judge/causes/alerts/index.ts';
import type { Deployment } from '../deployment.ts';
import type { RenderedFile } from '../format.ts';
import { grafanaFiles } from '../grafana/index.ts';
import { monitoringContainers } from '../monitoring/index.ts';
import { scrapedSources, throughExporter } from '../prometheus/configuration.ts';
import { rulesFile } from '../prometheus/rules.ts';
import { yamlText } from '../yaml.ts';
import { type ClusterDeployment, namesOf, ports, selectorLabels } from './names.ts';
import { lockedDown } from './pod.ts';
import { quantity } from './quantity.ts';

/** The user of the exporter's image. */
const exporterUser = 59_000;

interface Targets {
  job: 'redis' | 'sentinel';
  addresses: readonly string[];
}

/** Every server and Sentinel separately, with names that are valid in all namespaces. */
function targetsOf(deployment: ClusterDeployment): Targets[] {
  const { servers, sentinels } = namesOf(deployment);
  const hosts = (set: string, count: number, port: number) =>
    Array.from({ length: count }, (_, index) => `${set}-${index}.${set}.${deployment.namespace}.svc:${port}`);
  const all: Targets[] = [
    { job: 'redis', addresses: hosts(servers, deployment.primaries * (1 + deployment.replicas), ports.server) },
    { job: 'sentinel', addresses: hosts(sentinels, deployment.sentinels, ports.sentinel) },
  ];
  return all.filter(({ addresses }) => addresses.length > 0);
}

const schemeOf = ({ tls }: Deployment): string => (tls ? 'rediss' : 'redis');

/** The exporter that Prometheus asks for each server. */
export function exporter(deployment: ClusterDeployment): [IService, IDeployment, INetworkPolicy] {
  const container = monitoringContainers(deployment).find(({ name }) => name === 'redis-exporter');
  const port = container?.ports[0]?.port;
  if (container === undefined || port === undefined) throw new Error('the monitoring has no exporter');
  const { passwords, certificate, exporter: name } = namesOf(deployment);
  const labels = selectorLabels(deployment.name, 'exporter');
  const { entrypoint = [], environment = {}, memoryBytes, health } = container;
  return [
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name },
      spec: { selector: labels, ports: [{ name: 'metrics', port, targetPort: 'metrics' }] },
    },
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name },
      spec: {
        selector: { matchLabels: labels },
        template: {
          metadata: { labels },
          spec: {
            ...lockedDown.pod({ user: exporterUser, group: exporterUser }),
            containers: [
              {
                name: 'exporter',
                image: container.image,
                command: [...entrypoint],
                env: Object.entries(environment).map(([variable, value]) => ({ name: variable, value })),
                ports: [{ name: 'metrics', containerPort: port }],
                resources: {
                  requests: { cpu: '20m', memory: quantity(memoryBytes / 2) },
                  limits: { cpu: '200m', memory: quantity(memoryBytes) },
                },
                ...(health === undefined
                  ? {}
                  : {
                      readinessProbe: { exec: { command: [...health.command] }, timeoutSeconds: 3, periodSeconds: 10 },
                    }),
                securityContext: lockedDown.container,
                volumeMounts: [
                  { name: 'passwords', mountPath: '/run/secrets', readOnly: true },
                  ...(deployment.tls ? [{ name: 'authority', mountPath: '/run/tls', readOnly: true }] : []),
                ],
              },
            ],
            volumes: [
              {
                name: 'passwords',
                secret: { secretName: passwords, defaultMode: 0o440, items: [{ key: 'metrics', path: 'metrics' }] },
              },
              ...(deployment.tls
                ? [
                    {
                      name: 'authority',
                      secret: {
                        secretName: certificate,
                        defaultMode: 0o440,
                        items: [{ key: 'ca.crt', path: 'ca.crt' }],
                      },
                    },
                  ]
                : []),
            ],
          },
        },
      },
    },
    {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'NetworkPolicy',
      metadata: { name },
      spec: {
        podSelector: { matchLabels: labels },
        policyTypes: ['Ingress'],
        // Prometheus may run in any namespace.
        ingress: [{ from: [{ namespaceSelector: {} }], ports: [{ protocol: 'TCP', port }] }],
      },
    },
  ];
}

/** The objects for a Prometheus operator (targets and alerts) and for Grafana (dashboards). */
export function monitors(deployment: ClusterDeployment): (IProbe | IPrometheusRule | IConfigMap)[] {
  const { exporter: name } = namesOf(deployment);
  return [
    ...targetsOf(deployment).map(
      ({ job, addresses }): IProbe => ({
        apiVersion: 'monitoring.coreos.com/v1',
        kind: 'Probe',
        metadata: { name: `${deployment.name}-${job}` },
        spec: {
          jobName: job,
          interval: `${probeSeconds}s`,
          scrapeTimeout: `${probeSeconds - 1}s`,
          prober: { url: `${name}.${deployment.namespace}.svc:9121`, path: '/scrape' },
          targets: {
            staticConfig: {
              static: addresses.map((address) => `${schemeOf(deployment)}://${address}`),
              labels: { group: deployment.name },
              relabelingConfigs: [{ sourceLabels: ['instance'], regex: '[a-z]+://(.+)', targetLabel: 'instance' }],
            },
          },
        },
      }),
    ),
    {
      apiVersion: 'monitoring.coreos.com/v1',
      kind: 'PrometheusRule',
      metadata: { name: deployment.name },
      spec: parse(rulesFile(sourcesOf(deployment))) as NonNullable<IPrometheusRule['spec']>,
    },
    {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: `${deployment.name}-dashboards`, labels: { grafana_dashboard: '1' } },
      data: Object.fromEntries(dashboardsOf(deployment).map(({ path, text }) => [basename(path), text])),
    },
  ];
}

/** The cluster's machines have their own monitoring. */
const sourcesOf = (deployment: ClusterDeployment) =>
  scrapedSources(deployment).filter(
    (source) => source !== 'host' && source !== 'alertmanager' && source !== 'certificate',
  );

/** For a Prometheus and a Grafana without an operator. */
export const monitoringParts = (deployment: ClusterDeployment): RenderedFile[] => [
  { path: 'monitoring/scrape.yml', text: scrapeText(deployment) },
  { path: 'monitoring/rules.yml', text: rulesFile(sourcesOf(deployment)) },
  ...dashboardsOf(deployment).map(({ path, text }) => ({ path: `monitoring/${basename(path)}`, text })),
];

const dashboardsOf = (deployment: ClusterDeployment): RenderedFile[] =>
  grafanaFiles(deployment).filter(({ path }) => path.startsWith('grafana/dashboards/'));

const scrapeText = (deployment: ClusterDeployment): string =>
  yamlText(
    targetsOf(deployment).map(({ job, addresses }) =>
      throughExporter(job, addresses, {
        scheme: schemeOf(deployment),
        labels: { group: deployment.name },
        exporter: `${namesOf(deployment).exporter}.${deployment.namespace}.svc`,
      }),
    ),
    'Add these to the scrape_configs of your Prometheus.',
  );
