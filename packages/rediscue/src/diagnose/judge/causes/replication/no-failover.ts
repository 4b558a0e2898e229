import { inCharts, renderInstead } from '../declared/faults.ts';
import { defineFileCause } from '../define.ts';

const chart = (repository: string, values: string) => ({
  'chart/Chart.yaml':
    'apiVersion: v2\nname: shop\nversion: 1.0.0\ndependencies:\n  - name: ' +
    `${repository.includes('valkey') ? 'valkey' : 'redis'}\n    version: 1.x.x\n    repository: ${repository}\n`,
  'chart/values.yaml': values,
});

export default defineFileCause({
  code: 'replication/no-failover',
  title: 'No replica takes over if the primary is lost',
  meaning:
    'If the machine of the primary is lost, Kubernetes does not start its pod elsewhere by itself. Nobody ' +
    'can write until a person steps in, although the replicas have all data.',
  detection:
    'The values of a chart from Bitnami, CloudPirates or the Valkey project ask for replicas, but not for Sentinel.',
  advice:
    'Turn on Sentinel if the chart has it, and let clients ask the Sentinels. Or create a stack that has it: ' +
    '`rediscue render kubernetes --from values.yaml`.',
  source: 'kubernetes.io, "Force Delete StatefulSet Pods"; the default values of the charts',
  inFiles: inCharts(({ topology, servers, sentinels, places }) =>
    topology === 'replicated' && servers > 1 && sentinels === 0
      ? {
          says: `runs ${servers} servers without Sentinel: no replica takes over when the primary is lost`,
          place: places.sentinel ?? places.topology,
          fix: renderInstead,
        }
      : null,
  ),
  examples: {
    bad: [
      {
        name: 'the chart of the Valkey project, with replicas',
        files: chart('https://valkey.io/valkey-helm/', 'valkey:\n  replica:\n    enabled: true\n    replicas: 2\n'),
        at: 'chart/values.yaml:3',
      },
      {
        name: 'the chart of Bitnami, with Sentinel turned off',
        files: chart(
          'oci://registry-1.docker.io/bitnamicharts',
          'redis:\n  architecture: replication\n  sentinel:\n    enabled: false\n',
        ),
        at: 'chart/values.yaml:4',
      },
    ],
    good: [
      {
        name: 'with Sentinel',
        files: chart(
          'oci://registry-1.docker.io/cloudpirates',
          'redis:\n  architecture: replication\n  sentinel:\n    enabled: true\n  config:\n    content: ' +
            'min-replicas-to-write 1\n',
        ),
      },
      {
        name: 'one server',
        files: chart('https://charts.bitnami.com/bitnami', 'redis:\n  architecture: standalone\n'),
      },
      {
        name: 'the dependency is turned off',
        files: chart('https://valkey.io/valkey-helm/', 'valkey:\n  replica:\n    enabled: false\n'),
      },
      {
        name: 'values of an application that only uses a Redis',
        files: { 'chart/values.yaml': 'replicaCount: 3\nredis:\n  host: redis.example\n' },
      },
    ],
  },
});
