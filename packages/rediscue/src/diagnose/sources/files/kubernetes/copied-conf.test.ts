import { expect, test } from 'vitest';
import { auditOf } from '../../../judge/found-in-files.fixture.ts';

const manifest = (command: string) => `apiVersion: v1
kind: ConfigMap
metadata: { name: redis }
data:
  redis.conf: |
    maxmemory 2gb
---
apiVersion: v1
kind: Service
metadata: { name: redis }
spec: { selector: { app: redis }, ports: [{ port: 6379 }] }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: redis }
spec:
  replicas: 3
  template:
    metadata: { labels: { app: redis } }
    spec:
      initContainers:
        - name: prepare
          image: redis:8.2
          command: ${command}
          volumeMounts: [{ name: given, mountPath: /given }, { name: conf, mountPath: /out }]
      containers:
        - name: redis
          image: redis:8.2
          args: [redis-server, /etc/redis/redis.conf]
          resources: { limits: { memory: 2Gi } }
          volumeMounts: [{ name: conf, mountPath: /etc/redis }]
      volumes: [{ name: given, configMap: { name: redis } }, { name: conf, emptyDir: {} }]
`;

test.each([
  ['[sh, -c, "cp /given/redis.conf /out/redis.conf"]', true],
  ['[cp, /given/redis.conf, /out]', true],
  ['[sh, -c, "cp /given/redis.conf /out/; echo $MORE >> /out/redis.conf"]', false],
])('an init container with %s', async (command, isKnown) => {
  const { findings, notChecked } = await auditOf({ 'k8s/redis.yaml': manifest(command) });
  const found = findings.map(({ code, summary }) => `${code} ${summary}`).join('\n');
  expect(found).not.toContain('prepare');
  expect(/maxmemory.*2.*GiB/.test(found), found).toBe(isKnown);
  expect(found.includes('replication/never-configured'), found).toBe(isKnown);
  expect(notChecked.some(({ why }) => why.includes('settings are unknown'))).toBe(!isKnown);
});
