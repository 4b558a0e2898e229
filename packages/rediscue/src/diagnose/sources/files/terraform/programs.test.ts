import { describe, expect, test } from 'vitest';
import { env, read, run, variables } from './terraform.fixture.ts';

describe('programs', () => {
  test('Cloud Run: secrets of the plan, the first version, functions', () => {
    const secret =
      'resource "google_secret_manager_secret" "url" {\n  secret_id = "redis-url"\n}\nresource ' +
      '"google_secret_manager_secret_version" "url" {\n  secret      = google_secret_manager_secret.url.id\n  ' +
      'secret_data = "redis://h:1"\n}\n';
    const ref = (id: string) =>
      '      env {\n        name = "REDIS_URL"\n        value_source {\n          secret_key_ref {\n            ' +
      `secret  = ${id}\n            version = "latest"\n          }\n        }\n      }`;
    for (const id of [
      'google_secret_manager_secret.url.secret_id',
      'google_secret_manager_secret.url.id',
      '"redis-url"',
      '"projects/p/secrets/redis-url"',
    ])
      expect(variables({ 'main.tf': `${secret}${run(ref(id))}` })[0]).toMatch(
        /REDIS_URL=redis:\/\/h:1 <secret \S+ main.tf:6> main.tf:16$/,
      );
    expect(variables({ 'main.tf': `${secret}${run(ref('"another"'))}` })[0]).toContain(
      'REDIS_URL=null <secret another :>',
    );
    const v1 =
      'resource "google_cloud_run_service" "api" {\n  template {\n    spec {\n      containers {\n        image ' +
      '= "x"\n        env {\n          name = "REDIS_HOST"\n          value = "h"\n        }\n        env {\n    ' +
      '      name = "REDIS_PASSWORD"\n          value_from {\n            secret_key_ref {\n              name = ' +
      '"pw"\n              key = "latest"\n            }\n          }\n        }\n      }\n    }\n  }\n}\n';
    expect(variables({ 'main.tf': v1 })).toEqual(
      [
        'google_cloud_run_service.api REDIS_HOST=h main.tf:8',
        'google_cloud_run_service.api REDIS_PASSWORD=null <secret pw main.tf:14> main.tf:14',
      ].map((line) => line.replace('pw main.tf:14>', 'pw :>')),
    );
    expect(
      variables({
        'main.tf':
          'resource "google_cloudfunctions2_function" "f" {\n  service_config {\n    environment_variables = {\n ' +
          '     REDISHOST = google_redis_instance.x.host\n    }\n  }\n}',
      })[0],
    ).toContain('REDISHOST=null <google_redis_instance.x.host');
  });

  test('ECS: jsonencode, here-document, file and template', () => {
    const task = (definitions: string) =>
      `resource "aws_ecs_task_definition" "web" {\n  container_definitions = ${definitions}\n}\n`;
    const items =
      '[\n  {\n    "name": "web",\n    "image": "web:1",\n    "portMappings": [{ "containerPort": 80 }],\n    ' +
      '"environment": [\n      { "name": "REDIS_HOST", "value": "${host}" },\n      { "name": "REDIS_PORT", ' +
      '"value": "6379" }\n    ],\n    "secrets": [{ "name": "REDIS_PASSWORD", "valueFrom": "arn:x" }]\n  }\n]\n';
    expect(
      variables({
        'main.tf': task(
          'jsonencode([{\n    name = "web"\n    environment = [\n      { name = "REDIS_URL", value = ' +
            '"redis://${aws_elasticache_cluster.a.cache_nodes[0].address}:6379" },\n    ]\n  }])',
        ),
      }),
    ).toEqual([
      'aws_ecs_task_definition.web REDIS_URL=null <aws_elasticache_cluster.a.cache_nodes.address :> main.tf:5',
    ]);
    const expected = (file: string, first: number) => [
      'aws_ecs_task_definition.web REDIS_HOST=null <aws_elasticache_replication_group.r.primary_endpoint_address ' +
        `:> ${file}:${first}`,
      `aws_ecs_task_definition.web REDIS_PORT=6379 ${file}:${first + 1}`,
      `aws_ecs_task_definition.web REDIS_PASSWORD=null <secret arn:x :> ${file}:${first + 3}`,
    ];
    const reference = 'aws_elasticache_replication_group.r.primary_endpoint_address';
    expect(variables({ 'main.tf': task(`<<EOF\n${items.replace('${host}', `\${${reference}}`)}EOF`) })).toEqual(
      expected('main.tf', 9),
    );
    expect(
      variables({
        'infra/main.tf': task(`templatefile("\${path.module}/task.json.tpl", { host = ${reference} })`),
        'infra/task.json.tpl': items,
      }),
    ).toEqual(expected('infra/task.json.tpl', 7));
    expect(
      variables({
        'infra/main.tf': `# redis\n${task('file("task.json")')}`,
        'infra/task.json': items.replace('${host}', 'h'),
      })[0],
    ).toBe('aws_ecs_task_definition.web REDIS_HOST=h infra/task.json:7');
    expect(variables({ 'main.tf': `# redis\n${task('data.template_file.x.rendered')}` })).toEqual([]);
    expect(variables({ 'main.tf': `# redis\n${task(`"${'['.repeat(10_000)}"`)}` })).toEqual([]);
  });

  test('Lambda, Container Apps, web apps, Docker, Kubernetes, Helm', () => {
    expect(
      variables({
        'main.tf':
          'resource "aws_lambda_function" "f" {\n  environment {\n    variables = {\n      REDIS_HOST = "h"\n    ' +
          '}\n  }\n}\n',
      }),
    ).toEqual(['aws_lambda_function.f REDIS_HOST=h main.tf:4']);
    const app =
      'resource "azurerm_container_app" "a" {\n  secret {\n    name  = "pw"\n    value = ' +
      'azurerm_redis_cache.c.primary_access_key\n  }\n  template {\n    container {\n      env {\n        name   ' +
      '     = "REDIS_PASSWORD"\n        secret_name = "pw"\n      }\n      env {\n        name  = "REDIS_HOST"\n ' +
      '       value = azurerm_redis_cache.c.hostname\n      }\n    }\n  }\n}\n';
    expect(variables({ 'main.tf': app })).toEqual([
      'azurerm_container_app.a REDIS_PASSWORD=null <azurerm_redis_cache.c.primary_access_key :> main.tf:4',
      'azurerm_container_app.a REDIS_HOST=null <azurerm_redis_cache.c.hostname :> main.tf:14',
    ]);
    expect(
      variables({
        'main.tf':
          'resource "azurerm_linux_web_app" "a" {\n  app_settings = {\n    "REDIS_URL" = "rediss://h:6380"\n  }\n}\n',
      }),
    ).toEqual(['azurerm_linux_web_app.a REDIS_URL=rediss://h:6380 main.tf:3']);
    const docker =
      'resource "docker_image" "redis" {\n  name = "redis:7"\n}\nresource "docker_container" "redis" {\n  name  ' +
      '= "cache"\n  image = docker_image.redis.image_id\n  ports {\n    internal = 6379\n    external = 6380\n   ' +
      ' ip       = "127.0.0.1"\n  }\n  command = ["redis-server", "--requirepass", "x"]\n}\nresource ' +
      '"docker_container" "api" {\n  name  = "api"\n  image = "api:1"\n  env   = ["REDIS_HOST=cache", ' +
      '"REDIS_URL=redis://${docker_container.redis.name}:6379"]\n}\n';
    expect(variables({ 'main.tf': docker })).toEqual(
      [
        'docker_container.api REDIS_HOST=cache main.tf:17',
        'docker_container.api REDIS_URL=redis://cache:6379 main.tf:17',
      ].map((line, index) =>
        index === 1 ? line.replace('6379 main', '6379 <docker_container.redis.name main.tf:5> main') : line,
      ),
    );
    expect(read({ 'main.tf': docker }).programs?.find(({ name }) => name === 'docker_container.redis')).toMatchObject({
      image: { value: 'redis:7' },
      ports: [{ inside: 6379, outside: 6380, address: '127.0.0.1' }],
      reachedAs: ['cache'],
      command: { value: ['redis-server', '--requirepass', 'x'] },
    });
    const pods =
      'resource "kubernetes_secret" "s" {\n  metadata {\n    name = "redis"\n  }\n  data = {\n    password = ' +
      '"pw-of-a-test"\n  }\n}\nresource "kubernetes_service" "r" {\n  metadata {\n    name = "cache"\n  }\n  ' +
      'spec {\n    selector = {\n      app = "r"\n    }\n  }\n}\nresource "kubernetes_deployment" "r" {\n  spec ' +
      '{\n    template {\n      metadata {\n        labels = {\n          app = "r"\n        }\n      }\n      ' +
      'spec {\n        container {\n          image = "redis:7"\n          env {\n            name = ' +
      '"REDIS_PASSWORD"\n            value_from {\n              secret_key_ref {\n                name = ' +
      'kubernetes_secret.s.metadata[0].name\n                key  = "password"\n              }\n            }\n ' +
      '         }\n        }\n      }\n    }\n  }\n}\n';
    expect(variables({ 'main.tf': pods })).toEqual([
      'kubernetes_deployment.r REDIS_PASSWORD=pw-of-a-test <Secret redis main.tf:6> main.tf:34',
    ]);
    expect(read({ 'main.tf': pods }).programs?.[0]).toMatchObject({
      runs: 'pod',
      reachedAs: ['cache'],
      image: { value: 'redis:7' },
    });
    const helm =
      'resource "helm_release" "app" {\n  set {\n    name  = "externalRedis.host"\n    value = "h"\n  }\n  set ' +
      '{\n    name  = "extraEnv[0].name"\n    value = "REDIS_PORT"\n  }\n  set {\n    name  = ' +
      '"extraEnv[0].value"\n    value = "6379"\n  }\n  set {\n    name  = "image.tag"\n    value = "redis"\n  }\n' +
      '}\n';
    expect(variables({ 'main.tf': helm })).toEqual([
      'helm_release.app REDIS_HOST=h main.tf:4',
      'helm_release.app REDIS_PORT=6379 main.tf:12',
    ]);
  });

  test('a service without Redis is no program, and what is commented out is none', () => {
    expect(
      variables({ 'main.tf': `# redis\n${run(env('DATABASE_URL', '"x"'))}/*\n${run(env('REDIS_URL', '"x"'))}*/\n` }),
    ).toEqual([]);
  });

  test('JSON says the same', () => {
    expect(
      variables({
        'main.tf.json':
          '{"resource": {"aws_lambda_function": {"f": {"environment": [{"variables": {\n"REDIS_HOST": ' +
          '"${aws_elasticache_cluster.r.cluster_address}",\n"REDIS_PORT": "6379"}}]}}}}',
      }),
    ).toEqual([
      'aws_lambda_function.f REDIS_HOST=null <aws_elasticache_cluster.r.cluster_address :> main.tf.json:2',
      'aws_lambda_function.f REDIS_PORT=6379 main.tf.json:3',
    ]);
  });
});
