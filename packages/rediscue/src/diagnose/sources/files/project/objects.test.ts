import { expect, test } from 'vitest';
import { parseFacts } from '../../../../facts/index.ts';
import { factsOfFiles } from '../../../targets/project/model.ts';
import { filesOf } from '../files.fixture.ts';

const secret = 'hunter2-planted-secret';

/** A secret wherever one of the formats may hold it. */
const project = {
  'compose.yml':
    'services:\n  redis:\n    image: redis:8\n    build:\n      context: .\n      args: { REDIS_PASSWORD: ' +
    `${secret} }\n    extra_hosts: ["db:10.0.0.1"]\nsecrets:\n  redis: { content: ${secret} }\n`,
  'redis.conf': `port 6379\nrequirepass ${secret}\naclfile users.acl\nmasterauth ${secret} one-too-many\n`,
  'users.acl': `user app on >${secret} ~* +@all\nuser app on >${secret}\n`,
  'k8s/all.yaml':
    `apiVersion: v1\nkind: Secret\nmetadata: { name: redis }\nstringData: { password: "${secret}\\n" }\n---\n` +
    'apiVersion: v1\nkind: Pod\nmetadata: { name: redis }\nspec:\n  containers:\n    - name: redis\n      image: ' +
    `redis:8\n      command: [sh, -c, "echo requirepass ${secret} > /r.conf\\ncat /r.conf\\nredis-server ` +
    `/r.conf"]\n      readinessProbe: { exec: { command: [redis-cli, -a, ${secret}, ping] } }\n`,
  'main.tf':
    `resource "aws_elasticache_replication_group" "r" {\n  auth_token = "${secret}"\n}\nresource ` +
    '"google_secret_manager_secret" "s" {\n  secret_id = "redis"\n}\nresource ' +
    '"google_secret_manager_secret_version" "s" {\n  secret      = google_secret_manager_secret.s.id\n  ' +
    `secret_data = "${secret}"\n}\nresource "google_cloud_run_v2_service" "api" {\n  template {\n    containers {\n` +
    `      env {\n        name  = "REDIS_PASSWORD"\n        value = "${secret}"\n      }\n      env {\n        ` +
    `name  = "REDIS_URL"\n        value = "redis://:${secret}@cache:6379"\n      }\n    }\n  }\n}\n`,
  'datasources.yml':
    'apiVersion: 1\ndatasources:\n  - name: cache\n    type: redis-datasource\n' +
    `    url: redis://:${secret}@cache:6379\n    secureJsonData: { password: ${secret} }\n`,
  '.github/workflows/ci.yml':
    `on: push\njobs:\n  test:\n    steps:\n      - uses: a/b@v1\n        with: { password: ${secret} }\n      - ` +
    `run: |\n          redis-cli --pass ${secret}\n          REDIS_PASSWORD=${secret} npm test\n          curl ` +
    `redis://:${secret}@h\n`,
};

test('no object shows a secret, and all are as their schema says', async () => {
  const { facts } = await factsOfFiles(filesOf(project));
  const objects = facts.filter(({ probe }) => probe === 'objects');
  expect(new Set(objects.map(({ subject }) => subject))).toEqual(new Set(Object.keys(project)));
  expect(JSON.stringify(objects)).not.toContain(secret);
  const saved = { schema: 1, tool: 'x', takenAt: '2026-12-21T10:00:00Z', budgetMs: 0, facts: objects, notChecked: [] };
  expect(parseFacts(saved).facts).toEqual(objects);
});
