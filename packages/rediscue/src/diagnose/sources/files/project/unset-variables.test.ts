import { expect, test } from 'vitest';
import { findingsInFiles } from '../../../judge/found-in-files.fixture.ts';

const deployment = (name: string, image: string, more = '') =>
  `apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: ${name} }\nspec:\n  selector: { matchLabels: { app: ` +
  `${name} } }\n` +
  `  template:\n    metadata: { labels: { app: ${name} } }\n    spec:\n      containers:\n        - name: ${name}\n` +
  `          image: ${image}\n${more}---\n`;
const project = (variable: string) => ({
  'k8s.yaml':
    deployment('web', 'acme/shop:1.0', `          env: [{ name: ${variable}, value: "redis:6379" }]\n`) +
    deployment('redis', 'redis:7.2') +
    'apiVersion: v1\nkind: Service\nmetadata: { name: redis }\n' +
    'spec: { selector: { app: redis }, ports: [{ port: 6379 }] }\n',
  'go.mod': 'module acme/shop\nrequire github.com/redis/go-redis/v9 v9.5.0\n',
  'main.go':
    'package main\nimport (\n\t"os"\n\t"github.com/redis/go-redis/v9"\n)\nfunc addr() string {\n' +
    '\tif v := os.Getenv("REDIS_ADDR"); ' +
    'v != "" {\n\t\treturn v\n\t}\n\treturn "localhost:6379"\n}\n' +
    'func main() { redis.NewClient(&redis.Options{Addr: addr()}) }\n',
});

test('a Deployment lacks the variable without which its code takes localhost', async () => {
  const titles = async (variable: string) =>
    (await findingsInFiles(project(variable), /^config\/localhost/)).map(({ found }) => found.remedies?.[0]?.title);
  expect(await titles('LEVEL')).toEqual(['Set `REDIS_ADDR=redis:6379` for `web`']);
  expect(await titles('REDIS_ADDR')).toEqual([]);
});
