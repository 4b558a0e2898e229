import { describe, expect, test } from 'vitest';
import { foundInFiles } from '../../found-in-files.fixture.ts';

/** What Terraform's files show. */
const found = (texts: string | Record<string, string>) =>
  foundInFiles(typeof texts === 'string' ? { 'main.tf': texts } : texts, /^cloud\//);

describe('secrets', () => {
  const version = (value: string, lines = '') =>
    'resource "google_secret_manager_secret_version" "s" {\n  secret = google_secret_manager_secret.s.id\n  ' +
    `secret_data = ${value}\n${lines}}\n`;
  const secret = (id = 'redis-url') => `resource "google_secret_manager_secret" "s" {\n  secret_id = "${id}"\n}\n`;
  const uses = (id: string) =>
    'resource "google_cloud_run_v2_service" "api" {\n  template {\n    containers {\n      env {\n        name = ' +
    `"REDIS_URL"\n        value_source {\n          secret_key_ref {\n            secret  = ${id}\n            ` +
    'version = "latest"\n          }\n        }\n      }\n    }\n  }\n}\n';
  const mine = 'google_secret_manager_secret.s.secret_id';

  test.each([
    ['declared nowhere', uses('google_secret_manager_secret.s.secret_id'), 'which no file declares'],
    ['switched off', secret() + version('var.x', '  enabled = false\n') + uses(mine), 'disabled'],
    ['written in another way', secret() + version('var.x') + uses('"redis_url"'), 'is called `redis-url`'],
    [
      'of a task',
      'resource "aws_ecs_task_definition" "t" {\n  container_definitions = jsonencode([{ name = "x", secrets = ' +
        '[{ name = "REDIS_PASSWORD", valueFrom = aws_secretsmanager_secret.gone.arn }] }])\n}\n',
      'which no file declares',
    ],
  ])('cloud/secret-missing: %s', async (_, text, says) => {
    expect(await found(text)).toEqual([expect.stringContaining(says)]);
    expect((await found(text))[0]).toMatch(/^cloud\/secret-missing main\.tf:\d+/);
  });
  test.each([
    ['made by hand', uses('"redis-url-of-others"')],
    ['without a version, which is added by hand', secret() + uses(mine)],
    ['given by a variable', `variable "secret" {}\n${uses('var.secret')}`],
    [
      'another of its versions is on',
      `${secret()}${version('var.x', '  enabled = false\n')}${version('var.y').replace('"s" {', '"t" {')}${uses(mine)}`,
    ],
  ])('cloud/secret-missing, none: %s', async (_, text) => {
    expect(await found(text)).toEqual([]);
  });

  test('a file that cannot be read may be the one that declares it', async () => {
    expect(
      await found({
        'main.tf': uses(mine),
        'secrets.tf': 'resource "google_secret_manager_secret" "s" {\n  secret_id = \n',
      }),
    ).toEqual([]);
  });

  test.each([
    ['a placeholder', secret() + version('"changeme"') + uses(mine), 'placeholder (changeme)'],
    [
      'a default that is one',
      `variable "pw" {\n  default = "your-redis-password"\n}\n${secret()}${version('var.pw')}`,
      'placeholder',
    ],
    ['a line too many', secret() + version('<<EOT\nsome-long-secret-value\nEOT\n'), 'line break'],
    ["a file with a line's end", '', 'line break'],
    ['by its use alone', secret('app-url') + version('"redis://h:1 "') + uses(mine), 'space'],
    ['a literal reference', secret() + version('"$${REDIS_PASSWORD}"'), '${REDIS_PASSWORD}'],
    [
      'others change its labels',
      secret() + version('"changeme"', '  lifecycle {\n    ignore_changes = [enabled]\n  }\n'),
      'placeholder',
    ],
    [
      'of another store',
      'resource "aws_ssm_parameter" "p" {\n  name = "/app/redis/password"\n  value = "CHANGE_ME"\n}\n',
      'placeholder',
    ],
  ])('cloud/secret-invalid: %s', async (name, text, says) => {
    const texts =
      name === "a file with a line's end"
        ? { 'main.tf': secret() + version('file("${path.module}/pw.txt")'), 'pw.txt': 'some-long-secret-value\n' }
        : text;
    expect(await found(texts)).toEqual([expect.stringContaining(says)]);
    expect((await found(texts))[0]).toMatch(/^cloud\/secret-invalid main\.tf:\d+/);
    expect((await found(texts)).join()).not.toContain('some-long');
  });
  test.each([
    ['a real value', secret() + version('"redis://10.0.0.3:6379"') + uses(mine)],
    ['a value of others', `variable "pw" {}\n${secret()}${version('var.pw')}`],
    [
      'what is filled in later',
      secret() + version('"changeme"', '  lifecycle {\n    ignore_changes = [secret_data]\n  }\n'),
    ],
    ['a secret of something else', secret('smtp') + version('"changeme"')],
    [
      'a certificate',
      secret('redis-ca') + version('<<EOT\n-----BEGIN CERTIFICATE-----\nx\n-----END CERTIFICATE-----\nEOT\n'),
    ],
    ['random', `${secret()}${version('random_password.p.result')}`],
    ['chomped', secret() + version('chomp(<<EOT\nsome-long-secret-value\nEOT\n)')],
  ])('cloud/secret-invalid, none: %s', async (_, text) => {
    expect(await found(text)).toEqual([]);
  });
});
