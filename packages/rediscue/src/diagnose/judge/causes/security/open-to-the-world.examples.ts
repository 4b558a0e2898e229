import type { Examples } from '../example.ts';
import type { EndpointExample } from '../example-facts.ts';
import { compose, services } from '../examples/compose.ts';
import { containers, exampleContainer, localClients } from '../examples/parts.ts';

const open: EndpointExample = {
  ...localClients,
  auth: { openWithoutLogin: true, tries: [], outcome: 'not-needed' },
  speak: { reply: 'PONG', error: null },
  target: { password: { set: false } },
};
const onLoopback: EndpointExample = {
  connect: {
    attempts: [{ address: '127.0.0.1', port: 6379, state: 'connected', code: null, ms: 0.1 }],
    used: '127.0.0.1',
  },
};
const noPassword = { requirepass: { set: false } };

export const examples: Examples = {
  bad: [
    {
      name: 'the app names the inner port, which is published under another number',
      offers: '127.0.0.1:6380:6379',
      facts: {
        ...open,
        config: { value: { values: { 'protected-mode': 'no' }, secrets: noPassword } },
        containers: {
          runtime: 'docker',
          containers: [
            exampleContainer({ published: [{ hostAddress: '0.0.0.0', hostPort: 6380, containerPort: 6379 }] }),
          ],
          neighbours: [],
        },
      },
    },
    { name: 'it answers on a network address', facts: { ...open, config: { value: { secrets: noPassword } } } },
    {
      name: 'on this machine: bound to every interface, protected mode off',
      facts: {
        endpoints: {
          '127.0.0.1:6379': {
            ...open,
            ...onLoopback,
            config: { value: { values: { 'protected-mode': 'no', bind: '* -::*' }, secrets: noPassword } },
          },
        },
      },
    },
    {
      name: 'a container publishes it on every interface',
      facts: {
        endpoints: {
          '127.0.0.1:6379': {
            ...open,
            ...onLoopback,
            config: { value: { values: { 'protected-mode': 'no' }, secrets: noPassword } },
            containers: {
              runtime: 'docker',
              containers: [
                exampleContainer({ published: [{ hostAddress: '0.0.0.0', hostPort: 6379, containerPort: 6379 }] }),
              ],
              neighbours: [],
            },
          },
        },
      },
    },
    {
      name: 'compose: published on every interface, without a password',
      files: compose({
        app: 'image: shop:1\nenvironment:\n  NODE_ENV: production\n  REDIS_URL: redis://redis:6379',
        redis: 'ports:\n  - "6379:6379"',
      }),
      at: 'docker-compose.yml:10',
    },
    {
      name: 'compose: protected mode off on the network of the host',
      files: {
        'docker-compose.prod.yml': services({
          redis: 'network_mode: host\ncommand: redis-server --protected-mode no --appendonly yes',
        }),
      },
      at: 'docker-compose.prod.yml:5',
    },
    {
      name: 'a configuration that lets everybody connect',
      files: { 'redis.conf': 'bind 0.0.0.0\nprotected-mode no\nport 6379\n' },
      at: 'redis.conf:2',
    },
    {
      name: 'Kubernetes: a load balancer in front of it',
      files: {
        'k8s/redis.yaml':
          'apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: redis\nspec:\n  selector:\n    ' +
          'matchLabels: { app: redis }\n  template:\n    metadata:\n      labels: { app: redis }\n    spec:\n  ' +
          '    containers:\n        - name: redis\n          image: redis:7.4\n---\napiVersion: v1\nkind: ' +
          'Service\nmetadata:\n  name: redis\nspec:\n  type: LoadBalancer\n  selector: { app: redis }\n  ' +
          'ports:\n    - port: 6379\n',
      },
      at: 'k8s/redis.yaml:24',
    },
    {
      name: 'Redis 6 with `bind`, in protected mode',
      facts: {
        ...open,
        ...onLoopback,
        info: { value: { redis_version: '6.2.6' } },
        config: { value: { values: { 'protected-mode': 'yes', bind: '0.0.0.0' } } },
      },
    },
    {
      name: 'a container on the network of its host',
      facts: {
        ...open,
        containers: containers(exampleContainer({ published: [], networks: [{ name: 'host', address: null }] })),
      },
    },
    {
      name: 'a configuration with one network address',
      files: { 'redis.conf': 'bind 127.0.0.1 10.0.0.5\nprotected-mode no\nport 6379\n' },
      at: 'redis.conf:2',
      says: 'bound to 10.0.0.5',
    },
  ],
  good: [
    {
      name: 'its container publishes only the port of a web server',
      facts: {
        ...open,
        config: { value: { values: { 'protected-mode': 'no' }, secrets: noPassword } },
        containers: containers(
          exampleContainer({ published: [{ hostAddress: '0.0.0.0', hostPort: 8080, containerPort: 8080 }] }),
        ),
      },
    },
    {
      name: 'a development server on loopback',
      facts: {
        endpoints: {
          '127.0.0.1:6379': {
            ...open,
            ...onLoopback,
            config: { value: { values: { bind: '127.0.0.1 -::1', 'protected-mode': 'no' }, secrets: noPassword } },
          },
        },
      },
    },
    {
      name: 'bound to every interface, but in protected mode',
      facts: {
        endpoints: {
          '127.0.0.1:6379': {
            ...open,
            ...onLoopback,
            config: { value: { values: { 'protected-mode': 'yes' }, secrets: noPassword } },
          },
        },
      },
    },
    {
      name: 'a container that publishes it on loopback only',
      facts: {
        endpoints: {
          '127.0.0.1:6379': {
            ...open,
            ...onLoopback,
            config: { value: { values: { 'protected-mode': 'no' }, secrets: noPassword } },
            containers: { runtime: 'docker', containers: [exampleContainer()], neighbours: [] },
          },
        },
      },
    },
    {
      name: 'a service name inside the network of the containers',
      facts: {
        endpoints: {
          'redis:6379': { ...open, config: { value: { values: { 'protected-mode': 'no' }, secrets: noPassword } } },
        },
      },
    },
    { name: 'compose: published on loopback', files: compose({ redis: 'ports:\n  - "127.0.0.1:6379:6379"' }) },
    {
      name: 'compose: with a password',
      files: compose({ redis: 'command: redis-server --requirepass u8Zr2Kq0pLw5\nports: ["6379:6379"]' }),
    },
    {
      name: 'compose: the password comes from the environment',
      files: compose({
        redis:
          'command: sh -c "redis-server --requirepass $$REDIS_PASSWORD"\nenvironment:\n' +
          '  REDIS_PASSWORD: ${REDIS_PASSWORD}\nports: ["6379:6379"]',
      }),
    },
    {
      name: 'compose: its configuration is not in the project',
      files: compose({
        redis: 'command: redis-server /etc/redis/redis.conf\nvolumes: ["/srv/redis:/etc/redis"]\nports: ["6379:6379"]',
      }),
    },
    {
      name: 'compose: a script of its own starts it',
      files: compose({ redis: 'entrypoint: ["/start.sh"]\nports: ["6379:6379"]' }),
    },
    {
      name: 'compose: published for tests',
      files: { 'docker-compose.test.yml': services({ redis: 'ports: ["6379:6379"]' }) },
    },
    {
      name: 'a server that a pipeline starts for its tests',
      files: {
        '.github/workflows/ci.yml':
          'name: ci\non: push\njobs:\n  test:\n    runs-on: ubuntu-latest\n    services:\n      redis:\n       ' +
          ' image: redis:7.4\n        ports: ["6379:6379"]\n    steps:\n      - run: npm test\n',
      },
    },
    { name: 'protected mode is on', files: { 'redis.conf': 'bind 0.0.0.0\nport 6379\n' } },
    {
      name: 'a configuration that a container has for itself',
      files: {
        'redis.conf': 'bind 0.0.0.0\nprotected-mode no\n',
        ...compose({ redis: 'command: redis-server /etc/redis.conf\nvolumes: ["./redis.conf:/etc/redis.conf"]' }),
      },
    },
    {
      name: 'clients need a certificate',
      facts: { ...open, config: { value: { values: { port: '0', 'tls-port': '6379', 'tls-auth-clients': 'yes' } } } },
    },
  ],
};
