import type { Examples } from '../example.ts';
import { azureCache, azureHost, containerApp } from '../examples/azure.ts';
import { aside, cloudVariable } from '../examples/cloud.ts';
import { compose } from '../examples/compose.ts';
import { containers, exampleContainer, unconnected } from '../examples/parts.ts';
import { learnedFrom, monitored, primaryAt, replicaAt, sentinelAt } from '../examples/topology.ts';

const host = cloudVariable({ name: 'REDIS_HOST', host: azureHost });

/** They belong to config/wrong-port. */
const cloudExamples = {
  bad: [
    {
      name: 'the service has host and port in two variables',
      facts: aside(`${azureHost}:6380`, {
        instances: [azureCache()],
        services: [containerApp({ variables: [host, cloudVariable({ name: 'REDIS_PORT', host: null, port: 6379 })] })],
      }),
      says: 'opens only port 6380',
    },
    {
      name: 'the project uses the usual port',
      facts: aside(`${azureHost}:6379`, { instances: [azureCache()] }),
      says: 'opens only port 6380',
    },
  ],
  good: [
    {
      name: 'compose: a start script, which may set the port',
      files: {
        'compose.yaml':
          'services:\n  app:\n    image: shop\n    environment: [REDIS_URL=redis://cache:6380]\n' +
          '  cache:\n    image: redis:8\n    entrypoint: [sh, /etc/start.sh]\n    environment: [PORT=6380]\n',
      },
    },
    {
      name: 'the port for TLS',
      facts: aside(`${azureHost}:6380`, {
        instances: [azureCache()],
        services: [containerApp({ variables: [{ ...host, port: 6380 }] })],
      }),
    },
    {
      name: 'the port without TLS is on',
      facts: aside(`${azureHost}:6379`, {
        instances: [
          azureCache({
            tls: null,
            endpoints: [
              { host: azureHost, port: 6380 },
              { host: azureHost, port: 6379 },
            ],
          }),
        ],
      }),
    },
    {
      name: 'the port is not known',
      facts: aside(`${azureHost}:6380`, { instances: [azureCache()], services: [containerApp()] }),
    },
  ],
};

const workload = (name: string, container: string): string =>
  `apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: ${name}}\nspec:\n  template:\n` +
  `    metadata: {labels: {app: ${name}}}\n    spec: {containers: [{name: ${name}, ${container}}]}\n---\n`;

const manifests = (targetPort: number | string, server = 'ports: [{name: redis, containerPort: 6379}]') => ({
  'k8s/shop.yaml':
    workload('web', 'image: shop:1, env: [{name: REDIS_URL, value: "redis://cache:6379"}]') +
    workload('cache', `image: redis:7.2, ${server}`) +
    'apiVersion: v1\nkind: Service\nmetadata: {name: cache}\nspec:\n  selector: {app: cache}\n' +
    `  ports: [{port: 6379, targetPort: ${targetPort}}]\n`,
});

const targetPortExamples = {
  bad: [
    { name: "a Service leads to the exporter's port", files: manifests(9121), at: 'k8s/shop.yaml:22' },
    { name: 'a Service leads to a name that no port has', files: manifests('http'), at: 'k8s/shop.yaml:22' },
  ],
  good: [
    {
      name: 'an image of its own may set the port',
      files: {
        'k8s/shop.yaml': manifests(7000)['k8s/shop.yaml'].replace('redis:7.2', 'registry.example/shop/redis:1'),
      },
    },
    { name: 'a Service leads to a named port', files: manifests('redis') },
    { name: 'a Service leads to a port that is not declared', files: manifests(7000, 'args: [--port, "7000"]') },
  ],
};

const connectionString = (port: string) =>
  `var cache = '\${redis.properties.hostName}:\${redis.properties.${port}},ssl=True'\n`;

const onFly = (port: number) =>
  `app = "cache"\n[build]\n  image = "flyio/redis:6.2.6"\n[[services]]\n  internal_port = ${port}\n`;

export const examples: Examples = {
  bad: [
    ...cloudExamples.bad,
    {
      name: "the project's redis.conf sets another port, and a server answers there",
      facts: {
        endpoints: {
          '127.0.0.1:6379': {
            ...unconnected('refused', ['127.0.0.1']),
            elsewhere: {
              candidates: [
                {
                  host: '127.0.0.1',
                  port: 6390,
                  login: 'not-tried',
                  configInProject: '/srv/shop/redis.conf',
                  role: null,
                },
              ],
              unknown: [],
            },
          },
        },
      },
    },
    {
      name: 'the container publishes another port on the host',
      facts: {
        endpoints: {
          'localhost:6379': {
            ...unconnected('refused', ['127.0.0.1']),
            containers: containers(
              exampleContainer({
                tiedBy: ['port'],
                published: [{ hostAddress: '127.0.0.1', hostPort: 6390, containerPort: 6379 }],
              }),
            ),
          },
        },
      },
    },
    {
      name: 'replicaof has a port on which nothing listens, and the application knows the primary',
      facts: {
        targets: {
          'redis://127.0.0.1:6379/0': { endpoints: { '127.0.0.1:6379': {} } },
          'redis://127.0.0.1:6380/0': {
            endpoints: {
              '127.0.0.1:6380': replicaAt('127.0.0.1:6380', '127.0.0.1:6378', undefined, {
                info: { master_link_status: 'down', master_link_down_since_seconds: '-1' },
              }),
              '127.0.0.1:6378': {
                ...unconnected('refused', ['127.0.0.1'], 6378),
                learned: { from: 'replication', by: '127.0.0.1:6380', as: 'primary' },
              },
            },
          },
        },
      },
    },
    {
      name: 'compose: the application uses the published port inside the network',
      files: {
        'docker-compose.yml':
          'services:\n  app:\n    image: shop:1\n    environment:\n      REDIS_URL: redis://redis:6380\n  ' +
          'redis:\n    image: redis:7.2\n    ports: ["6380:6379"]\n',
      },
      at: 'docker-compose.yml:5',
    },
    {
      name: "compose: the server's port was changed",
      files: {
        'docker-compose.yml':
          'services:\n  app:\n    image: shop:1\n    environment:\n      REDIS_HOST: redis\n      REDIS_PORT: ' +
          '"6379"\n  redis:\n    image: redis:7.2\n    command: redis-server --port 6400\n',
      },
      at: 'docker-compose.yml:6',
    },
    {
      name: "compose: the published port is not the one in the server's configuration",
      files: {
        '.env': 'REDIS_URL=redis://localhost:6379\n',
        'redis.conf': 'port 6380\nbind 0.0.0.0\n',
        'docker-compose.yml':
          'services:\n  redis:\n    image: redis:7.2\n    command: redis-server /etc/redis.conf\n    ' +
          'ports: ["6379:6379"]\n    volumes: ["./redis.conf:/etc/redis.conf"]\n',
      },
      at: 'docker-compose.yml:5',
    },
    {
      name: 'Bicep: TLS on the port without it',
      files: { 'main.bicep': connectionString('port') },
      at: 'main.bicep:1',
    },
    {
      name: 'Terraform: rediss:// to the port without TLS',
      files: {
        'main.tf': 'locals {\n  url = "rediss://${azurerm_redis_cache.a.hostname}:${azurerm_redis_cache.a.port}"\n}\n',
      },
      at: 'main.tf:2',
    },
    {
      name: "Fly.io: a server behind a web server's port",
      files: { 'fly.toml': onFly(8080) },
      at: 'fly.toml:5',
    },
    ...targetPortExamples.bad,
  ],
  good: [
    ...cloudExamples.good,
    { name: "Fly.io: the server's own port", files: { 'fly.toml': onFly(6379) } },
    { name: 'Bicep: the port for TLS', files: { 'main.bicep': connectionString('sslPort') } },
    {
      name: 'Bicep: the port without TLS, and no TLS',
      files: { 'main.bicep': connectionString('port').replace('True', 'False') },
    },
    { name: 'Fly.io: an application', files: { 'fly.toml': onFly(8080).replace('flyio/redis', 'shop') } },
    {
      name: 'a Redis with a password runs on another port, but it may belong to somebody else',
      facts: {
        endpoints: {
          '127.0.0.1:6379': {
            ...unconnected('refused', ['127.0.0.1']),
            elsewhere: {
              candidates: [{ host: '127.0.0.1', port: 6390, login: 'not-tried', configInProject: null, role: null }],
              unknown: [],
            },
          },
        },
      },
    },
    {
      name: 'the primary that Sentinel knew has died, and another application has a server on the machine',
      facts: {
        endpoints: {
          '127.0.0.1:26379': sentinelAt(
            '127.0.0.1:26379',
            [monitored('127.0.0.1:6378', { flags: ['master', 'o_down'] })],
            { entry: true },
          ),
          '127.0.0.1:6378': {
            ...primaryAt('127.0.0.1:6378', learnedFrom('127.0.0.1:26379', 'primary')),
            ...unconnected('refused', ['127.0.0.1'], 6378),
            elsewhere: {
              candidates: [{ host: '127.0.0.1', port: 6379, login: 'open', configInProject: null, role: 'primary' }],
              unknown: [],
            },
          },
        },
      },
    },
    {
      name: 'the other port belongs to another connection of the application',
      facts: {
        targets: {
          'redis://:***@127.0.0.1:6379/0': {
            endpoints: {
              '127.0.0.1:6379': {
                ...unconnected('refused', ['127.0.0.1']),
                elsewhere: {
                  candidates: [
                    {
                      host: '127.0.0.1',
                      port: 6390,
                      login: 'accepted',
                      configInProject: '/srv/app/redis.conf',
                      role: 'primary',
                    },
                  ],
                  unknown: [],
                },
              },
            },
          },
          'redis://:***@127.0.0.1:6390/0': { endpoints: { '127.0.0.1:6390': {} } },
        },
      },
    },
    {
      name: 'an unrelated healthy Redis on the default port',
      facts: {
        endpoints: {
          '127.0.0.1:6390': {
            ...unconnected('refused', ['127.0.0.1'], 6390),
            listeners: {
              onPort: [],
              servers: [{ address: '127.0.0.1', port: 6379, pid: 100, name: 'redis-server' }],
            },
          },
        },
      },
    },
    {
      name: 'the primary died, and another replica still listens',
      facts: {
        endpoints: {
          '127.0.0.1:6380': {
            info: {
              value: {
                role: 'slave',
                master_link_status: 'down',
                master_link_down_since_seconds: '12',
                master_host: '127.0.0.1',
                master_port: '6379',
              },
            },
          },
          '127.0.0.1:6379': {
            ...unconnected('refused', ['127.0.0.1'], 6379),
            learned: { from: 'replication', by: '127.0.0.1:6380', as: 'primary' },
            elsewhere: {
              candidates: [
                { host: '127.0.0.1', port: 6381, login: 'accepted', configInProject: null, role: 'replica' },
              ],
              unknown: [],
            },
          },
        },
      },
    },
    {
      name: 'another Redis needs no password',
      facts: {
        ...unconnected('refused'),
        elsewhere: {
          candidates: [{ host: 'redis.example', port: 6380, login: 'open', configInProject: null, role: 'primary' }],
          unknown: [],
        },
      },
    },
    { name: 'the configured port works', facts: {} },
    {
      name: 'the container is published on a random port, which changes at the next start',
      facts: {
        endpoints: {
          'localhost:6379': {
            ...unconnected('refused', ['127.0.0.1']),
            containers: containers(
              exampleContainer({
                tiedBy: ['port'],
                published: [{ hostAddress: '0.0.0.0', hostPort: 32774, containerPort: 6379, isRandom: true }],
              }),
            ),
          },
        },
      },
    },
    {
      name: "compose: the published port leads to the one in the server's configuration",
      files: {
        '.env': 'REDIS_URL=redis://localhost:6379\n',
        'redis.conf': 'port 6380\nbind 0.0.0.0\n',
        'docker-compose.yml':
          'services:\n  redis:\n    image: redis:7.2\n    command: redis-server /etc/redis.conf\n    ' +
          'ports: ["6379:6380"]\n    volumes: ["./redis.conf:/etc/redis.conf"]\n',
      },
    },
    {
      name: 'compose: the port inside the network',
      files: {
        'docker-compose.yml':
          'services:\n  app:\n    image: shop:1\n    environment:\n      REDIS_URL: redis://redis:6379\n  ' +
          'redis:\n    image: redis:7.2\n    ports: ["6380:6379"]\n',
      },
    },
    {
      name: "compose: the server's configuration is not in the project",
      files: {
        'docker-compose.yml':
          'services:\n  app:\n    image: shop:1\n    environment:\n      REDIS_URL: redis://redis:6400\n  ' +
          'redis:\n    image: redis:7.2\n    command: redis-server /etc/redis.conf\n    volumes: ' +
          '[/srv/redis.conf:/etc/redis.conf]\n',
      },
    },
    ...targetPortExamples.good,
    {
      name: 'compose: `tls-port` leaves the default port open',
      files: compose({
        app: 'image: shop:1\nenvironment: [REDIS_URL=redis://redis:6379]',
        redis: 'command: redis-server --tls-port 6380',
      }),
    },
  ],
};
