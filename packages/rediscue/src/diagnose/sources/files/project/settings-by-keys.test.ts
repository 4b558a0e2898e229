import { expect, test } from 'vitest';
import { filesOf } from '../files.fixture.ts';
import { projectModel } from './index.ts';
import { readersFor } from './readers.ts';

async function addressesOf(texts: Record<string, string>): Promise<string[]> {
  const files = filesOf(texts);
  const { targets } = projectModel(files, await readersFor(files.paths));
  return targets.map(({ target: { fact } }) => `${fact.name} ${fact.sources[0]?.place?.file}`);
}

const python = (code: string) => ({ 'app.py': `import redis, celery\n${code}\n` });
const javascript = (code: string) => ({
  'package.json': '{"dependencies":{"ioredis":"5"}}',
  'app.js': `const Redis = require('ioredis');\n${code}\n`,
});
const go = (code: string) => ({
  'main.go': `package main\n\nimport (\n"github.com/redis/go-redis/v9"\n"github.com/spf13/viper"\n)\n\nfunc main() {\n${code}\n}\n`,
});
const ruby = (code: string) => ({ Gemfile: 'gem "redis"', 'config/initializers/redis.rb': `${code}\n` });
const yaml = 'kv:\n  host: a\n  port: 7000\n  addr: a:7000\nbroker: redis://a:7000\n';

test.each([
  [
    'YAML in Python',
    { ...python('c = yaml.safe_load(f)\nredis.Redis(host=c["kv"]["host"], port=c["kv"]["port"])'), 'config.yml': yaml },
  ],
  [
    'a part of it under a name of its own',
    {
      ...python('c = yaml.safe_load(f)\nkv = c["kv"]\nredis.Redis(host=kv["host"], port=kv.get("port", 6379))'),
      'config.yml': yaml,
    },
  ],
  ['a broker by its own name', { ...python('celery.Celery(broker=app.config["broker"])'), 'config.yml': yaml }],
  [
    'INI in Python',
    {
      ...python('c = configparser.ConfigParser()\nredis.Redis(host=c["kv"]["host"], port=c.getint("kv", "port"))'),
      'settings.ini': '[kv]\nhost = a\nport = 7000\n',
    },
  ],
  [
    'TOML in Python, with a section for all',
    {
      ...python('redis.Redis(host=settings.kv.host, port=settings.kv.port)'),
      'settings.toml': '[default.kv]\nhost = "a"\nport = 7000\n[production.kv]\nhost = "b"\n',
    },
  ],
  [
    'JSON by node-config',
    {
      ...javascript("const config = require('config');\nnew Redis(config.get('kv.port'), config.get('kv.host'));"),
      'config/default.json': '{"kv": {"host": "a", "port": 7000}}',
    },
  ],
  [
    'YAML by viper',
    { ...go('redis.NewClient(&redis.Options{Addr: viper.GetString("kv.addr")})'), 'config.yaml': yaml },
  ],
  [
    'YAML in Ruby',
    { ...ruby('Redis.new(host: Settings.kv.host, port: Settings.kv.port)'), 'config/settings.yml': yaml },
  ],
  [
    'a variable of Figaro',
    { ...ruby('Redis.new(url: Figaro.env.kv_url)'), 'config/application.yml': 'kv_url: redis://a:7000\n' },
  ],
  [
    'the default in an Envfile',
    {
      ...ruby('Redis.new(url: AppConfig["KV_URL"])'),
      Envfile: "variable :KV_URL, :string, default: 'redis://a:7000'\n",
    },
  ],
])('%s', async (_, files) => {
  const [address, ...others] = await addressesOf(files);
  expect(address).toMatch(/^redis:\/\/a:7000 (.*\.(ya?ml|ini|toml|json)|Envfile)$/);
  expect(others).toEqual([]);
});

test.each([
  ['no file says it', python('c = yaml.safe_load(f)\nredis.Redis(host=c["kv"]["host"])')],
  [
    'two files say different things',
    {
      ...python('redis.Redis(host=config["kv"]["host"])'),
      'config.yml': 'kv:\n  host: a\n',
      'settings.ini': '[kv]\nhost = b\n',
    },
  ],
  ['the key alone says nothing', { ...python('redis.Redis(host=config["host"])'), 'config.yml': 'host: 0.0.0.0\n' }],
  [
    'it is the setting of something else',
    { ...python('redis.Redis(host=row["kv"]["host"])'), 'config.yml': 'kv: {host: a}\n' },
  ],
])('unknown where %s', async (_, files) => {
  expect(await addressesOf(files)).toEqual([]);
});

test.each([
  [
    'the code puts it into a URL',
    [],
    {
      ...python('redis.Redis.from_url("redis://{}".format(c["REDIS_HOST"]))'),
      'config/base.ini': '[default]\nREDIS_HOST = localhost:6379\n',
    },
  ],
  ['nothing shows what takes it', [], { ...python('start(config)'), 'config.yml': 'redis:\n  host: cache:6379\n' }],
  [
    'the client takes a host alone',
    ['invalid-url'],
    {
      ...python('c = configparser.ConfigParser()\nredis.Redis(host=c["redis"]["host"])'),
      'config.ini': '[redis]\nhost = cache:6379\n',
    },
  ],
  [
    'node-config gives it to a client as a host',
    ['invalid-url'],
    {
      ...javascript("new Redis({ host: config.get('redis.host') })"),
      'config/default.json': '{"redis":{"host":"cache:6379"}}',
    },
  ],
  [
    'the port has a setting of its own',
    ['invalid-url'],
    { ...python('start(config)'), 'config.yml': 'redis:\n  host: cache:6379\n  port: 6379\n' },
  ],
])('a host with a port in a file of settings: %s', async (_, problems, texts) => {
  const files = filesOf(texts);
  const { targets } = projectModel(files, await readersFor(files.paths));
  expect(targets.flatMap(({ target: { fact } }) => fact.problems.map(({ kind }) => kind))).toEqual(problems);
});
