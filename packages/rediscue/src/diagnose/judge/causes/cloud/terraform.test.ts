import { describe, expect, test } from 'vitest';
import { foundInFiles } from '../../found-in-files.fixture.ts';

/** What Terraform's files show. */
const found = (texts: string | Record<string, string>) =>
  foundInFiles(typeof texts === 'string' ? { 'main.tf': texts } : texts, /^cloud\//);

const provider = 'provider "google" {\n  region = "us-central1"\n}\n';
const redis = (lines = '') => `resource "google_redis_instance" "cache" {\n  memory_size_gb = 1\n${lines}}\n`;
const service = (access: string, value = 'google_redis_instance.cache.host', lines = '') =>
  `resource "google_cloud_run_v2_service" "api" {\n${lines}  template {\n${access}    containers {\n      image ` +
  `= "x"\n      env {\n        name  = "REDIS_HOST"\n        value = ${value}\n      }\n    }\n  }\n}\n`;
const connector = (lines = '  network = "default"\n') =>
  `resource "google_vpc_access_connector" "c" {\n  name = "c"\n${lines}}\n`;
const byConnector = '    vpc_access {\n      connector = google_vpc_access_connector.c.id\n    }\n';

describe('cloud/no-vpc-access', () => {
  test.each([
    ['no access at all', provider + redis() + service('')],
    [
      'others set its image',
      `${provider}${redis()}${service('').replace(/}\n$/, '  lifecycle {\n    ignore_changes = [template[0].containers[0].image]\n  }\n}\n')}`,
    ],
    ['through a module', ''],
    [
      'a value of a secret',
      `${provider}${redis()}resource "google_secret_manager_secret" "s" {\n  secret_id = "s"\n}\nresource ` +
        '"google_secret_manager_secret_version" "s" {\n  secret = google_secret_manager_secret.s.id\n  secret_data ' +
        '= "redis://${google_redis_instance.cache.host}:6379"\n}\nresource "google_cloud_run_v2_service" "api" {\n' +
        '  template {\n    containers {\n      env {\n        name = "REDIS_URL"\n        value_source {\n         ' +
        ' secret_key_ref {\n            secret = google_secret_manager_secret.s.secret_id\n          }\n        }\n' +
        '      }\n    }\n  }\n}\n',
    ],
    [
      'an instance of others',
      `${provider}data "google_redis_instance" "x" {\n  name = "x"\n}\n` +
        `${service('', 'data.google_redis_instance.x.host')}`,
    ],
    [
      'the first Cloud Run',
      `${provider}${redis()}resource "google_cloud_run_service" "api" {\n  template {\n    metadata {\n      ` +
        'annotations = {\n        "autoscaling.knative.dev/maxScale" = "3"\n      }\n    }\n    spec {\n      ' +
        'containers {\n        env {\n          name = "REDIS_URL"\n          value = ' +
        '"redis://${google_redis_instance.cache.host}:6379"\n        }\n      }\n    }\n  }\n}\n',
    ],
    [
      'a function',
      `${redis()}resource "google_cloudfunctions2_function" "f" {\n  service_config {\n    environment_variables ` +
        '= {\n      REDIS_HOST = google_redis_instance.cache.host\n    }\n  }\n}\n',
    ],
    [
      'a Lambda function',
      'resource "aws_elasticache_cluster" "r" {\n  engine = "redis"\n}\nresource "aws_lambda_function" "f" {\n  ' +
        'environment {\n    variables = {\n      REDIS_HOST = aws_elasticache_cluster.r.cache_nodes[0].address\n   ' +
        ' }\n  }\n}\n',
    ],
    [
      'an empty list of subnets',
      'resource "aws_elasticache_cluster" "r" {\n  engine = "redis"\n}\nresource "aws_lambda_function" "f" {\n  ' +
        'vpc_config {\n    subnet_ids = []\n    security_group_ids = []\n  }\n  environment {\n    variables = {\n ' +
        '     REDIS_HOST = aws_elasticache_cluster.r.cache_nodes[0].address\n    }\n  }\n}\n',
    ],
  ])('%s', async (name, text) => {
    const texts: string | Record<string, string> =
      name === 'through a module'
        ? {
            'main.tf': `module "redis" {\n  source = "./redis"\n}\n${service('', 'module.redis.host')}`,
            'redis/main.tf': `${redis()}output "host" {\n  value = google_redis_instance.cache.host\n}\n`,
          }
        : text;
    expect(await found(texts)).toEqual([
      expect.stringMatching(
        /^cloud\/no-vpc-access main\.tf:\d+ REDIS_(HOST|URL) of \S+ leads to \S+, but the (service|function) is not/,
      ),
    ]);
  });

  test.each([
    ['a connector', provider + redis() + connector() + service(byConnector)],
    [
      'direct egress',
      `${provider}${redis()}${service('    vpc_access {\n      network_interfaces {\n        network = "default"\n      }\n    }\n')}`,
    ],
    [
      'a connector of others',
      `${redis()}variable "connector" {}\n${service('    vpc_access {\n      connector = var.connector\n    }\n')}`,
    ],
    [
      'access that depends on a variable',
      `${redis()}variable "vpc" {}\n` +
        `${service('    dynamic "vpc_access" {\n      for_each = var.vpc\n      content {\n        connector = "c"\n      }\n    }\n')}`,
    ],
    [
      'annotations that are worked out',
      `${redis()}resource "google_cloud_run_service" "api" {\n  template {\n    metadata {\n      annotations = ` +
        'merge(var.a, {})\n    }\n    spec {\n      containers {\n        env {\n          name = "REDIS_URL"\n    ' +
        '      value = google_redis_instance.cache.host\n        }\n      }\n    }\n  }\n}\n',
    ],
    [
      'annotations that others set',
      `${redis()}${service('').replace(/}\n$/, '  lifecycle {\n    ignore_changes = [template[0].vpc_access]\n  }\n}\n')}`,
    ],
    [
      'everything is set by others',
      `${redis()}${service('').replace(/}\n$/, '  lifecycle {\n    ignore_changes = all\n  }\n}\n')}`,
    ],
    ['an address that may be anything', `${redis()}variable "host" {}\n${service('', 'var.host')}`],
    [
      'a Redis on the internet',
      'resource "upstash_redis_database" "u" {\n  database_name = "u"\n  region = "global"\n}\nterraform {\n  ' +
        'required_providers {\n    upstash = {\n      source = "upstash/upstash"\n    }\n  }\n}\n' +
        `${service('', 'upstash_redis_database.u.endpoint')}`,
    ],
    [
      'a Lambda function inside',
      'resource "aws_elasticache_cluster" "r" {\n  engine = "redis"\n}\nresource "aws_lambda_function" "f" {\n  ' +
        'vpc_config {\n    subnet_ids = var.subnets\n  }\n  environment {\n    variables = {\n      REDIS_HOST = ' +
        'aws_elasticache_cluster.r.cluster_address\n    }\n  }\n}\n',
    ],
    [
      'a container service that is always inside',
      'resource "aws_elasticache_cluster" "r" {\n  engine = "redis"\n}\nresource "aws_ecs_task_definition" "t" ' +
        '{\n  container_definitions = jsonencode([{ name = "x", environment = [{ name = "REDIS_HOST", value = ' +
        'aws_elasticache_cluster.r.cluster_address }] }])\n}\n',
    ],
    ['access that is commented out with its service', `${redis()}/*\n${service('')}*/\n`],
  ])('none: %s', async (_, text) => {
    expect(await found(text)).toEqual([]);
  });
});

describe('cloud/egress-not-routed', () => {
  const networks =
    'resource "google_compute_network" "a" {\n  name = "a"\n}\nresource "google_compute_network" "b" {\n  name = ' +
    '"b"\n}\nresource "google_compute_subnetwork" "s" {\n  network = google_compute_network.b.id\n}\n';
  const inA = redis('  authorized_network = google_compute_network.a.id\n');
  const direct = (lines: string) => service(`    vpc_access {\n      network_interfaces {\n${lines}      }\n    }\n`);
  test.each([
    [
      'a connector of another network',
      networks + inA + connector('  network = google_compute_network.b.name\n') + service(byConnector),
    ],
    ['direct egress into another', networks + inA + direct('        network = google_compute_network.b.id\n')],
    ['by its subnetwork', networks + inA + direct('        subnetwork = google_compute_subnetwork.s.id\n')],
    ['names against a resource', networks + inA + connector('  network = "default"\n') + service(byConnector)],
    ["the default is the instance's", networks + redis() + direct('        network = google_compute_network.a.id\n')],
    [
      'paths',
      `${redis('  authorized_network = "projects/p/global/networks/one"\n')}${direct('        network = "two"\n')}`,
    ],
    [
      'addresses that are not private',
      `${redis('  reserved_ip_range = "34.12.0.0/29"\n')}${connector()}${service(
        '    vpc_access {\n      connector = google_vpc_access_connector.c.id\n      egress = ' +
          '"PRIVATE_RANGES_ONLY"\n    }\n',
      )}`,
    ],
  ])('%s', async (_, text) => {
    expect(await found(text)).toEqual([expect.stringMatching(/^cloud\/egress-not-routed main\.tf:\d+ /)]);
  });
  test.each([
    [
      'the same resource',
      networks + inA + connector('  network = google_compute_network.a.self_link\n') + service(byConnector),
    ],
    ['the same by its name', networks + inA + connector('  network = "a"\n') + service(byConnector)],
    [
      'the same by its path',
      `${redis('  authorized_network = "projects/p/global/networks/one"\n')}${direct('        network = "one"\n')}`,
    ],
    ['a network of others', `${redis('  authorized_network = var.network\n')}${connector()}${service(byConnector)}`],
    [
      'a connector of others',
      `${redis('  authorized_network = "x"\n')}${service('    vpc_access {\n      connector = "projects/p/locations/us-central1/connectors/other"\n    }\n')}`,
    ],
    ['a subnetwork of others', networks + inA + direct('        subnetwork = "s"\n')],
    [
      'all traffic',
      `${redis('  reserved_ip_range = "34.12.0.0/29"\n')}${connector()}${service(
        '    vpc_access {\n      connector = google_vpc_access_connector.c.id\n      egress = "ALL_TRAFFIC"\n    ' +
          '}\n',
      )}`,
    ],
    ['a private range', `${redis('  reserved_ip_range = "10.0.0.0/29"\n')}${connector()}${service(byConnector)}`],
  ])('none: %s', async (_, text) => {
    expect(await found(text)).toEqual([]);
  });
});

describe('cloud/region-mismatch', () => {
  const at = (service_: string, connector_: string, redis_: string) =>
    `${redis(`  region = "${redis_}"\n`)}${connector(`  network = "default"\n  region = "${connector_}"\n`)}${service(byConnector, undefined, `  location = "${service_}"\n`)}`;
  test.each([
    ['the connector elsewhere', at('europe-west1', 'us-central1', 'europe-west1'), 'connector is in us-central1'],
    ['the instance elsewhere', at('europe-west1', 'europe-west1', 'us-central1'), 'is in us-central1'],
    [
      'by its zone',
      `${redis('  location_id = "us-east1-b"\n')}${connector()}${service(byConnector, undefined, '  location = "us-west1"\n')}`,
      'is in us-east1',
    ],
    [
      'by the provider',
      `${provider}${redis()}${connector()}${service(byConnector, undefined, '  location = "asia-east1"\n')}`,
      'connector is in us-central1',
    ],
    [
      'by the path of the connector',
      `${redis('  region = "us-west1"\n')}${service('    vpc_access {\n      connector = "projects/p/locations/us-east1/connectors/c"\n    }\n', undefined, '  location = "us-west1"\n')}`,
      'connector is in us-east1',
    ],
  ])('%s', async (_, text, says) => {
    expect(await found(text)).toEqual([expect.stringContaining(says)]);
    expect((await found(text))[0]).toContain('cloud/region-mismatch');
  });
  test('none where all are in one, or where it is not known', async () => {
    expect(await found(at('europe-west1', 'europe-west1', 'europe-west1'))).toEqual([]);
    expect(
      await found(
        'variable "region" {}\n' +
          `${redis('  region = var.region\n')}${connector()}${service(byConnector, undefined, '  location = "us-west1"\n')}`,
      ),
    ).toEqual([]);
    expect(
      await found(`${redis()}${connector()}${service(byConnector, undefined, '  location = "us-west1"\n')}`),
    ).toEqual([]);
  });
});

test('variants of one plan tell a thing once', async () => {
  const texts = {
    'main.tf': `variable "x" {}\n${redis()}${service('')}`,
    'env/prod.tfvars': 'x = 1\n',
    'env/dev.tfvars': 'x = 2\n',
  };
  expect(await found(texts)).toHaveLength(1);
});
