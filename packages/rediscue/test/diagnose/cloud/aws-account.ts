import {
  deployment,
  ecsService,
  replicationGroup,
  securityGroup,
  taskDefinition,
} from '../../../../../gauntlet/harness/cloud.ts';
import type { Account } from '../../../src/diagnose/sources/cloud/aws/server.fixture.ts';
import { accountId } from '../../../src/diagnose/sources/cloud/aws/signature.fixture.ts';

export const host = 'master.shop-cache.abc123.use1.cache.amazonaws.com';
export const secretArn = `arn:aws:secretsmanager:us-east-1:${accountId}:secret:shop/redis-AbCdEf`;
/** Planted: no report may show it. */
export const password = 'kV7q2ZsecretW9xLt3';
export const secret = {
  ARN: secretArn,
  Name: 'shop/redis',
  SecretString: password,
  VersionIdsToStages: { v1: ['AWSCURRENT'] },
  CreatedDate: '2026-10-01T10:00:00.000Z',
};
export const [cache = {}] = replicationGroup().ReplicationGroups;
export const node = (name: string, groups: string[]) => ({
  CacheClusterId: `${name}-001`,
  ReplicationGroupId: name,
  CacheClusterStatus: 'available',
  Engine: 'redis',
  SecurityGroups: groups.map((SecurityGroupId) => ({ SecurityGroupId, Status: 'active' })),
  TransitEncryptionEnabled: true,
  ARN: `arn:aws:elasticache:us-east-1:${accountId}:cluster:${name}-001`,
});
export const other = (name: string) => ({
  ReplicationGroupId: name,
  Status: 'available',
  NodeGroups: [{ PrimaryEndpoint: { Address: `master.${name}.abc123.use1.cache.amazonaws.com`, Port: 6379 } }],
  ARN: `arn:aws:elasticache:us-east-1:${accountId}:replicationgroup:${name}`,
});
export const [api = {}] = ecsService([deployment('PRIMARY', 'api:13', 2, 'COMPLETED')]).services;
export const definition = (name: string, environment: object[], secrets: object[] = []) =>
  taskDefinition(name, environment, secrets).taskDefinition;
export const plain = [{ name: 'REDIS_HOST', value: host }];
export const fromSecret = [{ name: 'REDIS_PASSWORD', valueFrom: secretArn }];
export const group = (id: string, from: string[], network?: string) =>
  securityGroup(id, from, network).SecurityGroups[0] ?? {};

/** An app that works, beside what others have in the same account. */
export const shop: Account = {
  replicationGroups: [other('billing'), cache, other('search')],
  cacheClusters: [node('billing', ['sg-billing']), node('shop-cache', ['sg-cache'])],
  services: {
    shop: [api],
    billing: [
      {
        ...api,
        serviceName: 'invoices',
        serviceArn: `arn:aws:ecs:us-east-1:${accountId}:service/billing/invoices`,
        clusterArn: `arn:aws:ecs:us-east-1:${accountId}:cluster/billing`,
        taskDefinition: `arn:aws:ecs:us-east-1:${accountId}:task-definition/invoices:1`,
        deployments: [deployment('PRIMARY', 'invoices:1', 2, 'COMPLETED')],
      },
    ],
  },
  taskDefinitions: [
    definition('api:13', plain, fromSecret),
    // Broken, but of another app.
    definition(
      'invoices:1',
      [{ name: 'REDIS_HOST', value: 'master.billing.abc123.use1.cache.amazonaws.com' }],
      [{ name: 'REDIS_PASSWORD', valueFrom: `arn:aws:secretsmanager:us-east-1:${accountId}:secret:gone-AbCdEf` }],
    ),
  ],
  functions: [{ FunctionName: 'resize', FunctionArn: `arn:aws:lambda:us-east-1:${accountId}:function:resize` }],
  securityGroups: [group('sg-1', []), group('sg-cache', ['sg-1']), group('sg-billing', [])],
  subnets: [{ SubnetId: 'subnet-1', VpcId: 'vpc-1', CidrBlock: '10.0.1.0/24' }],
  secrets: [secret],
};
