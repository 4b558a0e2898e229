import { connectionVariables } from '../../connect/environment.ts';
import type { Deployment } from '../deployment.ts';
import type { Format } from '../format.ts';
import { inDevelopment, inProduction, proxyUrl } from '../reach.ts';
import { applicationFile, secretsFile } from './application.ts';
import { passwordFile, passwordIn } from './password.ts';

interface Observed {
  lines: string[];
  /** Names of variables whose values must not be in git. */
  secrets: string[];
}

/** The variables for sending traces and metrics, and the places to view them. */
function observed({ monitoring, app }: Deployment): Observed {
  const isBeside = monitoring && app.runsOn === 'compose';
  return {
    lines: [
      '# Metrics of your application, for Prometheus to read.',
      'METRICS_PORT=9464',
      '# Where traces and metrics are sent, and the dashboard: fill in those that you use.',
      isBeside ? 'OTEL_EXPORTER_OTLP_ENDPOINT=http://jaeger:4318' : '# OTEL_EXPORTER_OTLP_ENDPOINT=',
      '# PROMETHEUS_REMOTE_WRITE_URL=',
      isBeside ? 'GRAFANA_URL=http://grafana:3000' : '# GRAFANA_URL=',
    ],
    secrets: ['OTEL_EXPORTER_OTLP_HEADERS', 'PROMETHEUS_REMOTE_WRITE_TOKEN', 'GRAFANA_TOKEN'],
  };
}

/** How an application connects to the PostgreSQL of the compose project. Every client knows these variables. */
function postgresVariables({ name, postgres, app }: Deployment): Record<'development' | 'production', string[]> {
  if (postgres === null) return { development: [], production: [] };
  const at = (host: string) => [`PGHOST=${host}`, 'PGUSER=app', `PGDATABASE=${postgres.database}`];
  return {
    development: [
      `# PostgreSQL: docker compose --project-directory deploy/compose up --detach --wait ${name}-postgres`,
      ...at('127.0.0.1'),
    ],
    production: app.runsOn === 'compose' ? at(`${name}-postgres`) : [],
  };
}

/**
 * Environment files for development and production, from one description. Both can be in git, because they hold no
 * secret.
 */
export const env: Format = {
  name: 'env',
  what: 'Environment files for your application, in development and production',
  folder: '.',
  render: (deployment) => {
    const isOnServer = deployment.app.runsOn === 'compose';
    const database = postgresVariables(deployment);
    const printUrl = urlCommand(deployment);
    const secrets = [
      'REDIS_PASSWORD',
      ...(database.production.length > 0 ? ['PGPASSWORD'] : []),
      ...observed(deployment).secrets,
    ];
    return {
      files: [
        {
          path: '.env.development',
          text: written([
            '# Your application on this machine, with the Redis of `rediscue up`.',
            '# Its password is in .rediscue/connect.env, which git does not get.',
            ...connectionVariables(inDevelopment(deployment)),
            ...database.development,
          ]),
        },
        {
          path: '.env.production',
          text: written([
            '# Your application in production. No secrets here: set them where it runs.',
            ...secrets.map((name) => `# ${name}`),
            '',
            ...productionVariables(deployment),
            ...database.production,
            '',
            ...observed(deployment).lines,
          ]),
        },
        ...(isOnServer ? [applicationFile(deployment)] : []),
      ],
      byHand: [
        `Set REDIS_PASSWORD ${isOnServer ? `in ${secretsFile} on your server` : 'where your application runs'}. ` +
          `${passwordIn(deployment)}`,
        ...(printUrl.length > 0
          ? ['If your app reads only REDIS_URL, set that there too. The `awk` command below prints it.']
          : []),
        ...(database.production.length > 0
          ? ['Set PGPASSWORD there too. It is in deploy/compose/secrets/postgres.']
          : []),
      ],
      next: [
        ...printUrl,
        'node --env-file=.env.development --env-file=.rediscue/connect.env server.js',
        'rediscue audit',
      ],
    };
  },
};

const written = (lines: readonly string[]): string => `${lines.join('\n')}\n`;

function proxyVariables(deployment: Deployment): string[] {
  const url = proxyUrl(deployment);
  if (url === null) return [];
  return [
    '# Follows failovers. If your app reads only this, set it where the app runs, with the user and password.',
    `REDIS_URL=${url}`,
  ];
}

/** Prints the URL with credentials. It escapes the characters of a password that would break a URL. */
function urlCommand(deployment: Deployment): string[] {
  const url = proxyUrl(deployment, 'app:" $0 "@');
  const escapes = 'gsub("%", "%25"); gsub("/", "%2F"); gsub("@", "%40")';
  return url === null ? [] : [`awk 'NR == 1 { ${escapes}; print "${url}" }' ${passwordFile(deployment)}`];
}

/** Google Cloud uses another port for TLS. */
const portAt = { upstash: 6379, aws: 6379, google: 6378 };

function productionVariables(deployment: Deployment): string[] {
  const { cloud, topology } = deployment;
  const reach = inProduction(deployment);
  if (reach !== null) return [...proxyVariables(deployment), ...connectionVariables(reach)];
  const provider = cloud?.provider ?? 'aws';
  return [
    '# The address is known after `terraform apply`: terraform -chdir=deploy/terraform output -raw redis_host',
    topology === 'cluster' ? '# REDIS_CLUSTER_NODES' : '# REDIS_HOST',
    ...(topology === 'cluster' ? [] : [`REDIS_PORT=${portAt[provider]}`]),
    'REDIS_TLS_ENABLED=true',
    ...(provider === 'google'
      ? [
          '# The certificate of its authority: terraform -chdir=deploy/terraform output -raw redis_ca',
          'REDIS_TLS_CA_FILE=/run/secrets/redis-ca.crt',
        ]
      : []),
  ];
}
