import type { Deployment } from '../deployment.ts';
import type { RenderedFile } from '../format.ts';
import { yamlText } from '../yaml.ts';
import { ports } from './ports.ts';

/** Logs and traces are kept as long as metrics. */
const kept = { days: 30, hours: 30 * 24 };

/** Configurations for storing logs, collecting logs, storing traces, and (with TLS) checking certificates. */
export const ownFiles = ({ tls }: Deployment): RenderedFile[] => [
  { path: 'monitoring/loki.yml', text: yamlText(loki) },
  { path: 'monitoring/fluent-bit.yml', text: yamlText(fluentBit) },
  { path: 'monitoring/jaeger.yml', text: yamlText(jaeger) },
  ...(tls ? [{ path: 'monitoring/certificate-exporter.yml', text: yamlText(certificates) }] : []),
];

const loki = {
  // Only containers of this project can connect.
  auth_enabled: false,
  server: { http_listen_port: ports.loki },
  common: {
    path_prefix: '/loki',
    replication_factor: 1,
    ring: { instance_addr: '127.0.0.1', kvstore: { store: 'inmemory' } },
    storage: { filesystem: { chunks_directory: '/loki/chunks', rules_directory: '/loki/rules' } },
  },
  schema_config: {
    configs: [
      {
        from: '2026-01-01',
        store: 'tsdb',
        object_store: 'filesystem',
        schema: 'v13',
        index: { prefix: 'index_', period: '24h' },
      },
    ],
  },
  limits_config: { retention_period: `${kept.hours}h` },
  compactor: { working_directory: '/loki/compactor', retention_enabled: true, delete_request_store: 'filesystem' },
  analytics: { reporting_enabled: false },
};

/** Docker writes one JSON object a line. `tag` contains the container's name. */
const fluentBit = {
  service: { flush: 1, log_level: 'warn' },
  parsers: [
    { name: 'docker-json', format: 'json', time_key: 'time', time_format: '%Y-%m-%dT%H:%M:%S.%L', time_keep: 'off' },
  ],
  pipeline: {
    inputs: [
      {
        name: 'tail',
        path: '/containers/*/*-json.log',
        parser: 'docker-json',
        // The position in each log, to continue after a restart.
        db: '/state/positions.db',
        // For logs without a position: other containers start before this one.
        read_from_head: 'on',
        refresh_interval: '5',
        skip_long_lines: 'on',
      },
    ],
    outputs: [
      {
        name: 'loki',
        match: '*',
        host: 'loki',
        port: ports.loki,
        labels: "job=containers, container=$attrs['com.docker.compose.service']",
        remove_keys: 'attrs,stream',
        drop_single_key: 'raw',
        // Loki may start later, or restart.
        retry_limit: 'no_limits',
      },
    ],
  },
};

const jaeger = {
  service: {
    extensions: ['jaeger_storage', 'jaeger_query', 'healthcheckv2'],
    pipelines: { traces: { receivers: ['otlp'], processors: ['batch'], exporters: ['jaeger_storage_exporter'] } },
    telemetry: {
      metrics: {
        level: 'normal',
        readers: [{ pull: { exporter: { prometheus: { host: '0.0.0.0', port: ports.jaegerMetrics } } } }],
      },
    },
  },
  extensions: {
    healthcheckv2: { use_v2: true, http: { endpoint: '127.0.0.1:13133' } },
    jaeger_query: { storage: { traces: 'disk' }, http: { endpoint: `0.0.0.0:${ports.jaeger}` } },
    jaeger_storage: {
      backends: {
        disk: {
          badger: {
            directories: { keys: '/tmp/keys', values: '/tmp/values' },
            ephemeral: false,
            ttl: { spans: `${kept.hours}h` },
          },
        },
      },
    },
  },
  receivers: {
    otlp: {
      protocols: { grpc: { endpoint: `0.0.0.0:${ports.otlpGrpc}` }, http: { endpoint: `0.0.0.0:${ports.otlpHttp}` } },
    },
  },
  processors: { batch: {} },
  exporters: { jaeger_storage_exporter: { trace_storage: 'disk' } },
};

/** Only reads the date, and sends nothing. So it also works for a certificate that clients no longer accept. */
const certificates = {
  modules: {
    certificate: { prober: 'tcp', timeout: '5s', tcp: { tls: true, tls_config: { insecure_skip_verify: true } } },
  },
};
