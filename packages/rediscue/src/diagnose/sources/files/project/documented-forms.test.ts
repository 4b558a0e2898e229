import { expect, test } from 'vitest';
import { foundInFiles } from '../../../judge/found-in-files.fixture.ts';

const found = async (files: Record<string, string>) =>
  (await foundInFiles(files, /^config\/invalid-url/)).map((each) => each.split(' ').slice(0, 2).join(' '));

const go = (code: string) =>
  `package shop\n\nimport (\n\t"os"\n\t"strings"\n\t"github.com/redis/go-redis/v9"\n)\n\n${code}\n`;
const cached = { 'conf.yaml': 'storage:\n  redis:\n    addr: redis:6379\n' };

test.each([
  ['cache.py', 'import os, redis\nredis.Redis(host=os.environ["REDIS_URL"])\n', 2],
  ['cache.rb', "require 'redis'\nRedis.new(host: ENV['REDIS_URL'])\n", 2],
  ['cache.js', "const Redis = require('ioredis');\nnew Redis({ host: process.env.REDIS_URL });\n", 2],
  ['cache.go', go('var cache = redis.NewClient(&redis.Options{Addr: os.Getenv("REDIS_URL")})'), 9],
])('a template shows a URL where the client takes none: %s', async (file, code, line) => {
  const template = { '.env.example': 'REDIS_URL=redis://localhost:6379/0\n' };
  expect(await found({ ...template, [file]: code })).toEqual([`config/invalid-url ${file}:${line}`]);
  expect(await found({ '.env.example': 'REDIS_URL=localhost\n', [file]: code })).toEqual([]);
});

test.each([
  [
    'cache.js',
    "const Redis = require('ioredis');\nnew Redis({ host: process.env.REDIS_URL.replace('redis://', '') });\n",
  ],
  ['cache.js', "const Redis = require('ioredis');\nnew Redis({ host: new URL(process.env.REDIS_URL).hostname });\n"],
  [
    'cache.go',
    go('var cache = redis.NewClient(&redis.Options{Addr: strings.TrimPrefix(os.Getenv("REDIS_URL"), "redis://")})'),
  ],
])('quiet where code takes the URL apart: %s', async (file, code) => {
  expect(await found({ '.env.example': 'REDIS_URL=redis://localhost\n', [file]: code })).toEqual([]);
  expect(await found({ '.env': 'REDIS_URL=redis://cache.example.com\n', [file]: code })).toEqual([]);
});

test('a settings file has an address without a scheme, and a function that is given its section takes a URL', async () => {
  const code = (name: string) =>
    go(
      `type RedisConfig struct {\n\tAddr string \`yaml:"addr"\`\n}\n\nfunc NewCache(cfg RedisConfig) *redis.Client {\n` +
        `\toptions, _ := redis.${name}(cfg.Addr)\n\treturn redis.NewClient(options)\n}\n\n` +
        'func main() {\n\tcfg := LoadConfig()\n\tNewCache(cfg.Storage.Redis)\n}',
    );
  expect(await found({ ...cached, 'cache.go': code('ParseURL') })).toEqual(['config/invalid-url conf.yaml:3']);
});

test('a file of settings has a torn scheme', async () => {
  const files = {
    'config.yaml': 'pool:\n  redis-url: "redis:://10.0.0.5"\n',
    'src/main.rs': 'fn open(redis_url: &str) -> redis::Client {\n    redis::Client::open(redis_url).unwrap()\n}\n',
  };
  expect(await found(files)).toEqual(['config/invalid-url config.yaml:2']);
});
