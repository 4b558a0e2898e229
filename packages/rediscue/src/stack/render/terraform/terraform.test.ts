import { expect, test } from 'vitest';
import type { StackSettings } from '../../../config/schema/index.ts';
import { auditOf } from '../audited.fixture.ts';
import { deploymentOf } from '../deployment-of.ts';
import { terraform } from './index.ts';
import { parsedModule, schemaProblems } from './schema.fixture.ts';

type Deploy = NonNullable<StackSettings['deploy']>;
const rendered = (cloud: NonNullable<Deploy['cloud']>, settings: StackSettings = {}, deploy: Deploy = {}) =>
  terraform.render(deploymentOf({ ...settings, deploy: { name: 'shop', ...deploy, cloud } }));
const fileOf = (...of: Parameters<typeof rendered>): string =>
  rendered(...of).files.find(({ path }) => path === 'redis.tf')?.text ?? '';

const upstash = { provider: 'upstash', region: 'eu-central-1' } as const;
const aws = { provider: 'aws', region: 'eu-central-1' } as const;
const google = { provider: 'google', region: 'europe-west3' } as const;

const cases: Record<string, Parameters<typeof rendered>> = {
  'Upstash, one region': [upstash],
  'Upstash, read regions': [{ ...upstash, readRegions: ['us-east-1', 'us-west-2'] }, { cache: true }],
  'AWS, one node': [aws, { topology: 'standalone' }],
  'AWS, replicas': [
    { ...aws, plan: 'cache.r7g.large' },
    { directives: { 'notify-keyspace-events': 'Ex', save: ['900 1', '60 100'] } },
  ],
  'AWS, read regions': [{ ...aws, readRegions: ['us-east-1'] }, { cache: true }],
  'AWS, cluster with read regions': [{ ...aws, readRegions: ['us-east-1'] }, { topology: 'cluster' }],
  'Google, one node': [google, { topology: 'standalone', cache: true }],
  'Google, standby': [google, { directives: { 'maxmemory-policy': 'volatile-lru' } }],
  'Google, replicas to read from': [google, {}, { memory: '6gb' }],
};

test.each(Object.entries(cases))(
  "%s: only what the provider's schema has, guarded, and nothing for audit to say",
  async (_, given) => {
    const text = fileOf(...given);
    expect(await schemaProblems(text)).toEqual([]);
    const { resource, output } = await parsedModule(text);
    expect(output.redis_password?.[0]?.sensitive).toBe(true);
    for (const [type, named] of Object.entries(resource))
      if (/database|replication_group|instance/.test(type))
        for (const [body] of Object.values(named)) expect(body?.lifecycle).toEqual([{ prevent_destroy: true }]);
    expect(await auditOf(rendered(...given).files)).toEqual([]);
  },
);

test.each([
  ['an attribute', 'auth_token ', 'auth_tokn ', 'has no auth_tokn'],
  ['a value', 'num_cache_clusters         = 3', 'num_cache_clusters         = "three"', 'is no number'],
  ['a reference', 'redis.primary_endpoint_address', 'redis.primary_endpoint', 'leads nowhere'],
  ['a source', 'hashicorp/aws', 'hashicorp/amazon', 'not hashicorp/amazon'],
  ['a resource', '"aws_elasticache_parameter_group"', '"aws_elasticache_parameters"', 'there is no resource'],
])('a typo in %s is found', async (_, right, wrong, told) => {
  const text = fileOf(aws);
  expect(text).toContain(right);
  expect((await schemaProblems(text.replace(right, wrong))).join()).toContain(told);
});

test('broken HCL is refused', async () => {
  await expect(parsedModule(fileOf(aws).replace('}', ''))).rejects.toThrow();
});

test('a read region belongs to the same database', async () => {
  expect(Object.keys((await parsedModule(fileOf({ ...upstash, readRegions: ['us-east-1'] }))).resource)).toEqual([
    'upstash_redis_database',
  ]);
  const { resource } = await parsedModule(fileOf({ ...aws, readRegions: ['us-east-1'] }));
  expect(resource.aws_elasticache_replication_group?.read?.[0]?.global_replication_group_id).toContain(
    'aws_elasticache_global_replication_group.redis',
  );
});

test('the node has the memory that was asked for, and settings that are not rendered are named', () => {
  expect(fileOf(aws, {}, { memory: '1gb' })).toContain('"cache.t4g.small"');
  expect(fileOf({ ...aws, readRegions: ['us-east-1'] }, {}, { memory: '1gb' })).toContain('"cache.m7g.large"');
  expect(rendered(aws, { directives: { save: '900 1' } }).byHand.join()).toContain('ElastiCache chooses save itself');
});

test.each<[string, Parameters<typeof rendered>, string]>([
  ['no cluster at Upstash', [upstash, { topology: 'cluster' }], 'stack.topology'],
  ['no cluster with passwords at Google', [google, { topology: 'cluster' }], 'stack.topology'],
  ['no read regions at Google', [{ ...google, readRegions: ['us-east1'] }], 'stack.deploy.cloud.readRegions'],
  ['a region of another provider', [{ ...google, region: 'eu-central-1' }], 'google has no region eu-central-1'],
  [
    'the region of the primary to read from',
    [{ ...aws, readRegions: ['eu-central-1'] }],
    'eu-central-1 is named twice',
  ],
  [
    'more read regions than there can be',
    [{ ...aws, readRegions: ['us-east-1', 'us-east-2', 'us-west-2'] }],
    'at most 2',
  ],
  ['more replicas than there can be', [aws, { replicas: 6 }], 'stack.replicas'],
  ['more memory than a node has', [aws, {}, { memory: '1tb' }], 'stack.deploy.memory'],
])('refused: %s', (_, given, told) => {
  expect(() => rendered(...given)).toThrow(told);
});

test('refused: no provider', () => {
  expect(() => terraform.render(deploymentOf({}))).toThrow('stack.deploy.cloud');
});

test('the budget at which Upstash throttles is a variable', () => {
  expect(JSON.stringify(fileOf(upstash))).toMatch(/budget += var\.upstash_budget/);
});

test('an empty list of read regions is none, and a value loses the quotes of redis.conf', () => {
  const cloud = { provider: 'google' as const, region: 'europe-west3', readRegions: [] };
  const deployment = deploymentOf({ directives: { 'notify-keyspace-events': '"Ex"' }, deploy: { cloud } });
  expect(terraform.render(deployment).files[0]?.text).toContain('"notify-keyspace-events" = "Ex"');
});
