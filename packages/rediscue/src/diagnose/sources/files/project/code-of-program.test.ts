import { expect, test } from 'vitest';
import { foundInFiles } from '../../../judge/found-in-files.fixture.ts';

const redis = '  redis:\n    image: redis:7.4\n    ports: ["6379:6379"]\n';
const compose = (app: string) => `services:\n  app:\n    ${app.replaceAll('\n', '\n    ')}\n${redis}`;
const client = `require('dotenv').config();\nmodule.exports = new (require('ioredis'))({ host: process.env.REDIS_HOST });\n`;
const node = { 'package.json': '{"dependencies":{"dotenv":"16","ioredis":"5"}}', 'src/redis.js': client };
const laravel = {
  'composer.json': '{"require":{"laravel/framework":"^11.0"}}',
  'config/database.php': `<?php
return ['connections' => [], 'redis' => ['default' => [
  'host' => env('REDIS_HOST', '127.0.0.1'), 'password' => env('REDIS_PASSWORD'), 'port' => env('REDIS_PORT', 6379),
]]];
`,
};
const settings = (store: string, host: string) => `CACHE_STORE=${store}\nREDIS_HOST=${host}\nREDIS_PASSWORD=null\n`;
const found = async (files: Record<string, string>) =>
  (await foundInFiles(files, /^config\//)).map((each) => each.split(' ').slice(0, 2).join(' '));

test.each<[string, string, Record<string, string>]>([
  [
    'an address in mounted code',
    'api/main.py:2',
    {
      'api/main.py': "import redis\nr = redis.Redis(host='127.0.0.1')\n",
      'api/compose.yml': compose('image: python:3.12\nvolumes: [".:/app"]'),
    },
  ],
  [
    'a mounted env file',
    '.env:1',
    { ...node, '.env': 'REDIS_HOST=localhost\n', 'compose.yml': compose('build: .\nvolumes: ["./.env:/app/.env"]') },
  ],
  [
    'the env file in a folder that the compose file of a subfolder mounts',
    '.env:2',
    {
      ...laravel,
      '.env': settings('redis', '127.0.0.1'),
      'docker/.env': 'CODE=../\n',
      'docker/compose.yml': compose('build: ./php\nvolumes: ["${CODE}:/var/www"]'),
    },
  ],
  [
    'a value that compose takes from its env file',
    '.env:1',
    {
      '.env': 'STORE=redis://localhost:6379\n',
      'compose.yml': compose('image: shop:1\nenvironment: { REDIS_URL: "${STORE}" }'),
    },
  ],
  [
    'the env file of one application, in a container that has the whole repository',
    'apps/api/.env:1',
    {
      'package.json': '{"workspaces":["apps/*"]}',
      'apps/api/package.json': node['package.json'],
      'apps/api/src/redis.js': client,
      'apps/api/.env': 'REDIS_HOST=localhost\n',
      'compose.yml': compose('image: node:24\nvolumes: [".:/repo"]\nworking_dir: /repo/apps/api'),
    },
  ],
  [
    'an env file that the image contains',
    '.env:1',
    {
      ...node,
      '.env': 'REDIS_HOST=localhost\n',
      Dockerfile: 'FROM node:24\nCOPY . .\n',
      'compose.yml': compose('build: .'),
    },
  ],
  [
    'code beside its Dockerfile, in an image that is built from the whole repository',
    'apps/api/redis.js:1',
    {
      'package.json': '{"workspaces":["apps/*"]}',
      'apps/api/package.json': '{"dependencies":{"ioredis":"5"}}',
      'apps/api/redis.js': "new (require('ioredis'))(6379, 'localhost');\n",
      'apps/api/Dockerfile': 'FROM node:24\nCOPY . .\n',
      'compose.yml': compose('build: { context: ., dockerfile: apps/api/Dockerfile }'),
    },
  ],
  [
    'the sources of a published image that is known',
    'server/redis.js:1',
    {
      'package.json': '{"dependencies":{"ioredis":"5"}}',
      'server/env.js': 'module.exports = { host: process.env.REDIS_HOST };\n',
      'server/redis.js': "new (require('ioredis'))(6379, 'localhost');\n",
      'compose.yml': compose('image: kutt/kutt:latest\nenvironment: { REDIS_HOST: redis }'),
    },
  ],
])('localhost in a container: %s', async (_, place, files) => {
  expect(await found(files)).toEqual([`config/localhost-in-container ${place}`]);
});

test.each<[string, Record<string, string>]>([
  [
    'the mounted env file names the service',
    { ...laravel, '.env': settings('redis', 'redis'), 'compose.yml': compose('build: ./php\nvolumes: [".:/var/www"]') },
  ],
  [
    'Laravel keeps its cache elsewhere',
    { ...laravel, '.env': settings('file', '127.0.0.1'), 'compose.yml': compose('build: .\nenv_file: .env') },
  ],
  [
    'compose replaces what the mounted env file says for the host',
    {
      ...node,
      '.env': 'REDIS_HOST=localhost\n',
      'compose.yml': compose('image: node:24\nvolumes: [".:/app"]\nenvironment: { REDIS_HOST: redis }'),
    },
  ],
  [
    'another env file is mounted in its place',
    {
      ...node,
      '.env': 'REDIS_HOST=localhost\n',
      '.env.docker': 'REDIS_HOST=redis\n',
      'compose.yml': compose('build: .\nvolumes: ["./.env.docker:/app/.env"]'),
    },
  ],
  [
    '.dockerignore keeps the env file out of the image',
    {
      ...node,
      '.env': 'REDIS_HOST=localhost\n',
      '.dockerignore': 'node_modules\n.env*\n',
      Dockerfile: 'FROM node:24\nCOPY . .\n',
      'compose.yml': compose('build: .'),
    },
  ],
  [
    'a published image is given a variable of this code, whose default is the name of the service',
    {
      'app/pom.xml': '<project><artifactId>spring-boot-starter-data-redis</artifactId></project>',
      'app/src/main/resources/application.properties': 'spring.data.redis.host=${STORE_HOST:redis}\n',
      'deploy/compose.yml': compose('image: shop/app:3\nenvironment: { STORE_HOST: redis }'),
    },
  ],
  [
    'another application, built from the same folder, has settings for the host',
    {
      'src/Api/appsettings.Development.json': '{"Redis":{"ConnectionString":"localhost:6379"}}',
      'src/Infrastructure/Cache.cs':
        'class Cache { object c = ConnectionMultiplexer.Connect(o.Redis.ConnectionString); }\n',
      'compose.yml':
        compose(`build: { context: ., dockerfile: src/Api/Dockerfile }\nenvironment: [Redis__ConnectionString=redis]`) +
        '  jobs:\n    build: { context: ., dockerfile: src/Jobs/Dockerfile }\n' +
        '    environment: [ASPNETCORE_ENVIRONMENT=Development]\n',
    },
  ],
  [
    'a worker without Redis is built beside an application that has one',
    {
      'api/main.py': "import redis\nr = redis.Redis(host=os.environ.get('REDIS_HOST', 'localhost'))\n",
      'compose.yml':
        compose('build: { context: ., dockerfile: api/Dockerfile }\nenvironment: [REDIS_HOST=redis]') +
        '  mailer:\n    build: { context: ., dockerfile: mailer/Dockerfile }\n',
    },
  ],
  [
    'an image of another part of the repository, and a web server that has all of it',
    {
      ...node,
      'Dockerfile.api': 'FROM node:24\nCOPY . .\n',
      'media/main.rs': 'fn main() {}\n',
      'media/Dockerfile':
        'FROM rust:1 AS build\nADD https://example.com/tools.tar.gz /tmp/\nCOPY media /media\nFROM debian:13\nCOPY --from=build /media/out /out\n',
      'web/Dockerfile': 'FROM caddy:2\n',
      'compose.yml':
        compose('build: { context: ., dockerfile: Dockerfile.api }\nenvironment: [REDIS_HOST=redis]') +
        '  media:\n    build: { context: ., dockerfile: media/Dockerfile }\n' +
        '  web:\n    build: { context: ., dockerfile: web/Dockerfile }\n    volumes: [".:/srv"]\n',
    },
  ],
  [
    'an image is given a port, and the host under a name of its own',
    { 'compose.yml': compose('image: shop/scanner:3\nenvironment: { REDIS_BACKEND: redis, REDIS_PORT: 6379 }') },
  ],
  [
    'a tool only reads the code',
    {
      'redis.js': "new (require('ioredis'))(6379, 'localhost');\n",
      'compose.yml': compose('image: sonarsource/sonar-scanner-cli:11\nvolumes: [".:/usr/src"]'),
    },
  ],
  [
    'only a web server gets the code',
    { ...node, '.env': 'REDIS_HOST=localhost\n', 'compose.yml': compose('image: nginx:1.27\nvolumes: [".:/var/www"]') },
  ],
])('quiet: %s', async (_, files) => {
  expect(await found(files)).toEqual([]);
});
