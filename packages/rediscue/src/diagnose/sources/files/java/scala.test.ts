import { expect, test } from 'vitest';
import { filesOf } from '../files.fixture.ts';
import { javaReader } from './index.ts';

const path = 'src/main/scala/Store.scala';

test.each([
  [
    'import org.redisson.config.Config\nobject Store {\n  private val config = new Config()\n  private val servers = ' +
      'config.useClusterServers()\n  servers.addNodeAddress("redis://cache:6379")\n  servers.setPassword("p")\n}',
    ['REDIS_CLUSTER_NODES = redis://cache:6379', 'REDIS_PASSWORD = p'],
  ],
  [
    'import redis.clients.jedis.{Jedis, JedisPool}\nclass Store {\n  val host = sys.env.getOrElse("STORE", "localhost")\n' +
      '  val client = new Jedis(host, 6380)\n}',
    ['REDIS_HOST = $STORE localhost', 'REDIS_PORT = 6380'],
  ],
  [
    'import redis.clients.jedis.JedisPool\nclass Store { def pool = new JedisPool(sys.env("REDIS_URL")) }',
    ['REDIS_URL = $REDIS_URL'],
  ],
  [
    'import io.lettuce.core.RedisClient\nobject Store { val c = RedisClient.create(s"redis://${sys.env("STORE")}:1") }',
    ['REDIS_HOST = $STORE', 'REDIS_PORT = 1'],
  ],
  [
    'import redis.clients.jedis._\nobject Store { val c = new Jedis(Option(System.getenv("STORE")).getOrElse("a"), 1) }',
    ['REDIS_HOST = $STORE a', 'REDIS_PORT = 1'],
  ],
  ['import akka.actor._\n// redis one day\nobject Store { val url = "redis://cache" }', []],
])('%s', (code, expected) => {
  const { uses = [] } = javaReader.read([path], filesOf({ [path]: code }));
  expect(
    uses.map(({ means, variable, fallback }) =>
      [means, '=', variable && `$${variable}`, fallback].filter(Boolean).join(' '),
    ),
  ).toEqual(expected);
});
