import { describe, expect, test } from 'vitest';
import { filesOf } from '../files.fixture.ts';
import { ofKind } from '../of-kind.fixture.ts';
import { terraformReader } from './index.ts';

const read = (texts: Record<string, string>) => {
  const files = filesOf(texts);
  return terraformReader.read(
    files.paths.filter((path) => terraformReader.detect(path)),
    files,
  );
};

/** A Cloud Run service with these lines in its container. */
const run = (lines: string, name = 'api') =>
  `resource "google_cloud_run_v2_service" "${name}" {\n  template {\n    containers {\n      image = "api:1"\n` +
  `${lines}\n    }\n  }\n}\n`;
const env = (name: string, value: string) =>
  `      env {\n        name  = "${name}"\n        value = ${value}\n      }`;

describe('objects', () => {
  const managed = (text: string) => ofKind(read({ 'main.tf': text }).objects, 'managed-redis').map(({ data }) => data);
  test('managed Redis, with the region of its provider, and no other engine', () => {
    expect(
      managed(
        'provider "google" {\n  region = "europe-west1"\n}\nresource "google_redis_instance" "a" {\n  name = ' +
          '"cache"\n}\n',
      ),
    ).toMatchObject([{ type: 'google_redis_instance', mode: 'managed', id: 'cache', region: 'europe-west1' }]);
    expect(
      managed(
        'resource "aws_elasticache_cluster" "m" {\n  engine = "memcached"\n}\nresource ' +
          '"digitalocean_database_cluster" "p" {\n  engine = "pg"\n}\nresource "digitalocean_database_cluster" "r" ' +
          '{\n  engine = "valkey"\n}\nresource "upstash_redis_database" "u" {\n  region = "global"\n  ' +
          'primary_region = "eu-west-1"\n}\n',
      ),
    ).toMatchObject([{ type: 'digitalocean_database_cluster' }, { region: 'eu-west-1' }]);
  });

  test('a service, the instance that it uses, and the way between them', () => {
    const { objects } = read({
      'main.tf':
        'provider "google" {\n  region = "us-east1"\n}\nresource "google_redis_instance" "a" {\n  ' +
        'authorized_network = google_compute_network.data.id\n}\nresource "google_compute_network" "data" {}\n' +
        'resource "google_cloud_run_v2_service" "api" {\n  location = "us-west1"\n  template {\n    vpc_access ' +
        '{\n      connector = "projects/p/locations/us-west1/connectors/vpc"\n    }\n    containers {\n      env ' +
        '{\n        name  = "REDIS_HOST"\n        value = google_redis_instance.a.host\n      }\n    }\n  }\n}\n',
    });
    expect(ofKind(objects, 'cloud-service').map(({ data }) => data)).toMatchObject([
      {
        region: { text: 'us-west1' },
        redis: [{ variable: 'REDIS_HOST', value: null }],
        access: { state: 'connector', connector: null, connectorRegion: 'us-west1', network: null },
        instances: [
          {
            name: 'google_redis_instance.a',
            variable: { name: 'REDIS_HOST' },
            region: { text: 'us-east1' },
            network: { by: 'resource', is: 'google_compute_network.data' },
          },
        ],
      },
    ]);
  });

  test('providers: declared, implied, locked', () => {
    const { objects = [] } = read({
      'main.tf':
        'terraform {\n  required_providers {\n    upstash = {\n      source  = "upstash/upstash"\n      version ' +
        '= "~> 1.5"\n    }\n  }\n}\nresource "upstash_redis_database" "a" {}\nresource ' +
        '"digitalocean_database_cluster" "b" {}\n',
      '.terraform.lock.hcl': 'provider "registry.terraform.io/upstash/upstash" {\n  version = "1.5.3"\n}\n',
    });
    expect(ofKind(objects, 'terraform-provider').map(({ data }) => data)).toEqual([
      { name: 'upstash', version: '~> 1.5', locked: '1.5.3' },
      { name: 'digitalocean', version: null, locked: null },
    ]);
  });

  test('secrets: shapes only say what is wrong with a value', () => {
    const { objects = [] } = read({
      'main.tf':
        'resource "google_secret_manager_secret" "a" {\n  secret_id = "redis-pw"\n}\nresource ' +
        '"google_secret_manager_secret_version" "a" {\n  secret = google_secret_manager_secret.a.id\n  ' +
        'secret_data = "changeme\\n"\n}\nresource "aws_ssm_parameter" "p" {\n  name = "/redis"\n  value = "x"\n  ' +
        'lifecycle {\n    ignore_changes = [value]\n  }\n}\n',
    });
    expect(ofKind(objects, 'cloud-secret').map(({ data }) => data)).toMatchObject([
      {
        id: 'redis-pw',
        versions: [{ stray: 'newline', shape: { placeholder: 'changeme' }, ignored: false, place: { line: 6 } }],
      },
      { versions: [{ ignored: true }] },
    ]);
  });

  test('a file that is broken is reported with its place, and the rest counts', () => {
    const { problems, programs } = read({
      'bad.tf': 'locals {\n  x = [1,\n}\n',
      'main.tf': run(env('REDIS_HOST', '"h"')),
    });
    expect(problems).toMatchObject([{ place: { file: 'bad.tf', line: 3, column: 1 }, refusal: { by: 'Terraform' } }]);
    expect(programs).toHaveLength(1);
  });
});
