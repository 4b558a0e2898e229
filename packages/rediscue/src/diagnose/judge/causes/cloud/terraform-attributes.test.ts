import { describe, expect, test } from 'vitest';
import { itemsOf } from '../../../report/same-cause.ts';
import { auditOf, foundInFiles } from '../../found-in-files.fixture.ts';

/** What Terraform's files show. */
const found = (texts: string | Record<string, string>) =>
  foundInFiles(typeof texts === 'string' ? { 'main.tf': texts } : texts, /^cloud\/|^delivery\/unknown-attribute$/);

describe('delivery/unknown-attribute', () => {
  const source =
    'terraform {\n  required_providers {\n    upstash = {\n      source = "upstash/upstash"\n    }\n  }\n}\n';
  const upstash = (lines: string) =>
    `${source}resource "upstash_redis_database" "a" {\n  database_name = "a"\n  region = "eu-west-1"\n${lines}}\n`;
  test.each([
    ['another spelling', upstash('  multi_zone = true\n'), 'Did you mean `multizone`?'],
    [
      'another spelling, whatever the version',
      upstash('  readregions = []\n').replace(
        'source = "upstash/upstash"',
        'source = "upstash/upstash"\n      version = ">= 9.0"',
      ),
      'Did you mean `read_regions`?',
    ],
    ['of nobody', upstash('  max_memory_policy = "allkeys-lru"\n'), 'has no attribute `max_memory_policy`'],
    ['only to be read', upstash('  password = "x"\n'), 'read-only'],
    ['a block', upstash('  replica {\n    region = "x"\n  }\n'), 'has no block `replica`'],
    [
      'a map as a block',
      'resource "google_redis_instance" "a" {\n  redis_configs {\n    maxmemory-policy = "x"\n  }\n}\n',
      '`=` is missing',
    ],
    [
      'inside of a block',
      'resource "azurerm_redis_cache" "a" {\n  redis_configuration {\n    maxmemory = 5\n  }\n}\n',
      'has no attribute `maxmemory`',
    ],
    ['one of AWS', 'resource "aws_elasticache_replication_group" "a" {\n  engine_mode = "x"\n}\n', '`engine_mode`'],
    [
      'taken away',
      'terraform {\n  required_providers {\n    aws = {\n      source = "hashicorp/aws"\n      version = "~> ' +
        '5.30"\n    }\n  }\n}\nresource "aws_elasticache_replication_group" "a" {\n  replication_group_description ' +
        '= "x"\n}\n',
      'removed in version 5',
    ],
    ['no source', upstash('').replace(source, ''), 'has no source'],
    [
      'a source that does not exist',
      upstash('').replace('upstash/upstash', 'hashicorp/upstash'),
      'There is no provider hashicorp/upstash',
    ],
  ])('%s', async (_, text, says) => {
    expect(await found(text)).toEqual([expect.stringContaining(says)]);
    expect((await found(text))[0]).toMatch(/^delivery\/unknown-attribute main\.tf:\d+/);
  });
  test.each([
    [
      'everything that there is',
      upstash(
        '  tls = true\n  eviction = true\n  auto_scale = true\n  read_regions = []\n  count = 1\n  depends_on = ' +
          '[]\n  lifecycle {\n    prevent_destroy = true\n  }\n  timeouts {\n    create = "5m"\n  }\n',
      ),
    ],
    [
      'taken away, in a version that still has it',
      'terraform {\n  required_providers {\n    aws = {\n      version = "~> 4.0"\n    }\n  }\n}\nresource ' +
        '"aws_elasticache_replication_group" "a" {\n  replication_group_description = "x"\n  cluster_mode {\n    ' +
        'num_node_groups = 2\n  }\n}\n',
    ],
    [
      'newer than what is known',
      'terraform {\n  required_providers {\n    google = {\n      source = "hashicorp/google"\n      version = ' +
        '">= 8.1"\n    }\n  }\n}\nresource "google_redis_instance" "a" {\n  something_new = 1\n}\n',
    ],
    [
      'an attribute as a block list',
      'resource "aws_elasticache_replication_group" "a" {\n  cluster_mode = "enabled"\n  ' +
        'log_delivery_configuration {\n    destination = "x"\n    destination_type = "y"\n    log_format = "json"\n' +
        '    log_type = "slow-log"\n  }\n}\n',
    ],
    ['other resources', 'resource "google_compute_instance" "redis" {\n  whatever = 1\n}\n'],
    ['a data source', 'data "google_redis_instance" "a" {\n  whatever = 1\n}\n'],
    [
      'google needs no source',
      'resource "google_redis_instance" "a" {\n  memory_size_gb = 1\n  display_name = "x"\n  maintenance_policy ' +
        '{\n    weekly_maintenance_window {\n      day = "MONDAY"\n    }\n  }\n}\n',
    ],
  ])('none: %s', async (_, text) => {
    expect(await found(text)).toEqual([]);
  });
});

test('different faults are not shown as the same', async () => {
  const text = 'resource "upstash_redis_database" "a" {\n  persistence = true\n  password = "x"\n}\n';
  const report = await auditOf({ 'main.tf': text });
  const roots = report.rootCauses.filter(({ code }) => code === 'delivery/unknown-attribute');
  expect(itemsOf(report, roots)).toHaveLength(3);
});
