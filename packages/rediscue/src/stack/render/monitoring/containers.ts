import { channelSecrets } from '../alertmanager/index.ts';
import type { Container } from '../container.ts';
import type { Deployment } from '../deployment.ts';
import { dashboardsFolder, grafanaSecret } from '../grafana/index.ts';
import { images } from './images.ts';
import { ports } from './ports.ts';

const mebibyte = 1024 ** 2;
const gibibyte = 1024 ** 3;

const answers = (port: number, path: string) => ({
  command: ['wget', '-q', '-O', '/dev/null', `http://127.0.0.1:${port}${path}`],
});

const hasPort = ({ app }: Deployment, port: number): boolean => app.runsOn === 'compose' && app.port === port;

/** The whole monitoring. It is only reachable on the machine's loopback address. */
export const monitoringContainers = (deployment: Deployment): readonly Container[] => [
  {
    name: 'prometheus',
    image: images.prometheus,
    command: [
      '--config.file=/etc/prometheus/prometheus.yml',
      '--storage.tsdb.path=/prometheus',
      '--storage.tsdb.retention.time=30d',
      '--storage.tsdb.retention.size=8GB',
    ],
    ports: [{ port: ports.prometheus, published: ports.prometheus }],
    files: [{ source: 'prometheus', target: '/etc/prometheus' }],
    volumes: [{ name: 'prometheus-data', target: '/prometheus', sizeBytes: 10 * gibibyte }],
    memoryBytes: gibibyte,
    health: answers(ports.prometheus, '/-/ready'),
  },
  {
    name: 'alertmanager',
    image: images.alertmanager,
    command: [
      '--config.file=/etc/alertmanager/alertmanager.yml',
      '--storage.path=/alertmanager',
      '--cluster.listen-address=',
    ],
    ports: [{ port: ports.alertmanager, published: ports.alertmanager }],
    files: [{ source: 'alertmanager', target: '/etc/alertmanager' }],
    secrets: channelSecrets,
    volumes: [{ name: 'alertmanager-data', target: '/alertmanager', sizeBytes: gibibyte }],
    memoryBytes: 128 * mebibyte,
    health: answers(ports.alertmanager, '/-/ready'),
  },
  {
    name: 'grafana',
    image: images.grafana,
    environment: {
      GF_SECURITY_ADMIN_PASSWORD__FILE: `/run/secrets/${grafanaSecret}`,
      GF_USERS_ALLOW_SIGN_UP: 'false',
      GF_ANALYTICS_REPORTING_ENABLED: 'false',
      GF_ANALYTICS_CHECK_FOR_UPDATES: 'false',
      GF_ANALYTICS_CHECK_FOR_PLUGIN_UPDATES: 'false',
      // The data sources are plugins. An update unloads them, and then fails on the read-only file system.
      GF_PLUGINS_PREINSTALL_AUTO_UPDATE: 'false',
    },
    // Many apps have Grafana's port, and compose.production.yaml publishes it.
    ports: [{ port: ports.grafana, published: ports.grafana + (hasPort(deployment, ports.grafana) ? 1 : 0) }],
    files: [
      { source: 'grafana/provisioning', target: '/etc/grafana/provisioning' },
      { source: 'grafana/dashboards', target: dashboardsFolder },
    ],
    secrets: [grafanaSecret],
    volumes: [{ name: 'grafana-data', target: '/var/lib/grafana', sizeBytes: gibibyte }],
    scratch: ['/tmp'],
    memoryBytes: 512 * mebibyte,
    health: answers(ports.grafana, '/api/health'),
  },
  redisExporter(deployment),
  {
    name: 'host-exporter',
    image: images.hostExporter,
    command: ['--path.procfs=/host/proc', '--path.sysfs=/host/sys', '--path.rootfs=/host'],
    ports: [{ port: ports.hostExporter }],
    files: [],
    machineFolders: [{ source: '/', target: '/host' }],
    volumes: [],
    memoryBytes: 64 * mebibyte,
    health: answers(ports.hostExporter, '/'),
  },
  ...(deployment.tls ? [certificateExporter] : []),
  {
    name: 'loki',
    image: images.loki,
    command: ['-config.file=/etc/loki/loki.yml'],
    ports: [{ port: ports.loki }],
    files: [{ source: 'monitoring/loki.yml', target: '/etc/loki/loki.yml' }],
    volumes: [{ name: 'loki-data', target: '/loki', sizeBytes: 10 * gibibyte }],
    memoryBytes: 512 * mebibyte,
    health: { command: ['/usr/bin/loki', '-health'] },
  },
  {
    name: 'log-shipper',
    image: images.fluentBit,
    command: ['-c', '/etc/fluent-bit.yml'],
    ports: [],
    files: [{ source: 'monitoring/fluent-bit.yml', target: '/etc/fluent-bit.yml' }],
    machineFolders: [{ source: '/var/lib/docker/containers', target: '/containers' }],
    volumes: [{ name: 'log-shipper-state', target: '/state' }],
    memoryBytes: 128 * mebibyte,
    // Docker lets only root read the logs. The container has no other right, and cannot write them.
    user: '0:0',
    dependsOn: ['loki'],
  },
  {
    name: 'jaeger',
    image: images.jaeger,
    command: ['--config=/etc/jaeger.yml'],
    ports: [
      { port: ports.jaeger, published: ports.jaeger },
      { port: ports.otlpGrpc, published: ports.otlpGrpc },
      { port: ports.otlpHttp, published: ports.otlpHttp },
      { port: ports.jaegerMetrics },
    ],
    files: [{ source: 'monitoring/jaeger.yml', target: '/etc/jaeger.yml' }],
    // The only folder that this user owns.
    volumes: [{ name: 'jaeger-data', target: '/tmp', sizeBytes: 10 * gibibyte }],
    memoryBytes: 512 * mebibyte,
    health: answers(13_133, '/status'),
  },
];

/** Asks all servers and Sentinels. Its password is in a file, never in an argument. */
const redisExporter = ({ tls }: Deployment): Container => ({
  name: 'redis-exporter',
  image: images.redisExporter,
  entrypoint: [
    'sh',
    '-c',
    'read -r REDIS_PASSWORD < /run/secrets/metrics; export REDIS_PASSWORD; exec /redis_exporter',
  ],
  environment: {
    // Prometheus tells it which server to ask.
    REDIS_ADDR: '',
    REDIS_USER: 'metrics',
    REDIS_EXPORTER_PING_ON_CONNECT: 'true',
    // The user may not read settings, because they contain passwords.
    REDIS_EXPORTER_CONFIG_COMMAND: '-',
    REDIS_EXPORTER_CONNECTION_TIMEOUT: '3s',
    ...(tls ? { REDIS_EXPORTER_TLS_CA_CERT_FILE: '/run/tls/ca.crt' } : {}),
  },
  ports: [{ port: ports.redisExporter }],
  files: tls ? [{ source: 'secrets/ca.crt', target: '/run/tls/ca.crt' }] : [],
  secrets: ['metrics'],
  volumes: [],
  memoryBytes: 64 * mebibyte,
  health: answers(ports.redisExporter, '/health'),
});

const certificateExporter: Container = {
  name: 'certificate-exporter',
  image: images.certificateExporter,
  command: ['--config.file=/etc/certificate-exporter.yml'],
  ports: [{ port: ports.certificateExporter }],
  files: [{ source: 'monitoring/certificate-exporter.yml', target: '/etc/certificate-exporter.yml' }],
  volumes: [],
  memoryBytes: 64 * mebibyte,
  user: '65534:65534',
  health: answers(ports.certificateExporter, '/-/healthy'),
};
