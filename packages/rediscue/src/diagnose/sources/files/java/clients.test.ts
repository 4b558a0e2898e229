import { describe, expect, test } from 'vitest';
import { body, main, usesOf } from './java.fixture.ts';

describe('Jedis', () => {
  test.each([
    ['new Jedis("cache", 6380);', ['= REDIS_HOST cache jedis', '= REDIS_PORT 6380 jedis']],
    ['new Jedis("redis://cache:6379/1");', ['= REDIS_URL redis://cache:6379/1 jedis']],
    ['new Jedis(URI.create(System.getenv("REDIS_URL")));', ['REDIS_URL REDIS_URL - jedis']],
    ['new Jedis(URI.create(System.getenv("STORE")));', ['STORE REDIS_URL - jedis']],
    ['new Jedis(HOST, PORT);', ['= REDIS_HOST cache jedis', '= REDIS_PORT 6380 jedis']],
    [
      'new JedisPool(new JedisPoolConfig(), "cache", 6379, 2000, "s3cret", 2);',
      ['= REDIS_HOST cache jedis', '= REDIS_PORT 6379 jedis', '= REDIS_PASSWORD s3cret jedis', '= REDIS_DB 2 jedis'],
    ],
    [
      'JedisPoolConfig c = new JedisPoolConfig(); new JedisPool(c, HOST, PORT, 2000, "u", "p", 2, true);',
      [
        '= REDIS_HOST cache jedis',
        '= REDIS_PORT 6380 jedis',
        '= REDIS_USERNAME u jedis',
        '= REDIS_PASSWORD p jedis',
        '= REDIS_DB 2 jedis',
        '= REDIS_TLS true jedis',
      ],
    ],
    ['new JedisPool(c, HOST, PORT, 2000, null);', ['= REDIS_HOST cache jedis', '= REDIS_PORT 6380 jedis']],
    [
      'new JedisPooled(new HostAndPort("cache", 1), ' +
        'DefaultJedisClientConfig.builder().user("u").password("p").database(3).ssl(true).build());',
      [
        '= REDIS_URL rediss://cache:1 jedis',
        '= REDIS_USERNAME u jedis',
        '= REDIS_PASSWORD p jedis',
        '= REDIS_DB 3 jedis',
        '= REDIS_TLS true jedis',
      ],
    ],
    [
      'Set<String> s = new HashSet<>(); s.add("a:26379"); s.add("b:26379"); new JedisSentinelPool("main", s, "p");',
      ['= REDIS_SENTINEL_NAME main jedis', '= REDIS_SENTINELS a:26379,b:26379 jedis', '= REDIS_PASSWORD p jedis'],
    ],
    [
      'new JedisSentinelPool("main", new HashSet<>(Arrays.asList("a:1", "b:2")));',
      ['= REDIS_SENTINEL_NAME main jedis', '= REDIS_SENTINELS a:1,b:2 jedis'],
    ],
    [
      'Set<HostAndPort> n = new HashSet<HostAndPort>(); n.add(new HostAndPort("a", 7000)); n.add(new ' +
        'HostAndPort("b", 7001)); new JedisCluster(n);',
      ['= REDIS_CLUSTER_NODES a:7000,b:7001 jedis'],
    ],
    ['new Jedis(unknownHost(), 6379);', []],
    ['new JedisPool(config.getRedisHost(), 6379);', []],
    ['new Jedis();', ['= REDIS_URL redis://127.0.0.1:6379 jedis']],
    [
      'new JedisPool(new JedisPoolConfig(), System.getenv("QUEUE_REDIS_HOST"), 6379);',
      ['QUEUE_REDIS_HOST REDIS_QUEUE_HOST - jedis', '= REDIS_QUEUE_PORT 6379 jedis'],
    ],
    [
      'new Jedis("redis://" + System.getenv("REDIS_HOST") + ":" + PORT);',
      ['REDIS_HOST REDIS_HOST - jedis', '= REDIS_PORT 6380 jedis'],
    ],
    ['String url = prod ? "redis://a" : "redis://b"; new Jedis(url);', []],
  ])('%s', (statements, expected) => {
    expect(
      body(statements, 'static final String HOST = "cache"; private static final int PORT = 6380;').toSorted(),
    ).toEqual(expected.toSorted());
  });

  test('a class of the project by that name is none', () => {
    expect(
      usesOf({
        [`${main}/A.java`]:
          'class A { Object o = new Jedis("x", 1); }\nclass Jedis { Jedis(String a, int b) {} } // redis',
      }),
    ).toEqual([]);
    expect(
      usesOf({ [`${main}/A.java`]: 'import com.acme.Jedis;\nclass A { Object o = new Jedis("x", 1); } // redis' }),
    ).toEqual([]);
  });

  test('constants of another class', () => {
    expect(
      usesOf({
        [`${main}/RedisNames.java`]: 'class RedisNames { static final String HOST = "cache"; }',
        [`${main}/A.java`]: 'class A { Jedis j = new Jedis(RedisNames.HOST, 6379); }',
      }),
    ).toEqual(['= REDIS_HOST cache jedis', '= REDIS_PORT 6379 jedis']);
  });
});

describe('a client of the same name in two libraries', () => {
  const config = 'JedisClientConfig c = DefaultJedisClientConfig.builder().password("p").build();';
  test.each([
    ['redis.clients.jedis.*', 'RedisClient.create("redis://a:1");', ['= REDIS_URL redis://a:1 jedis']],
    [
      'redis.clients.jedis.RedisClient',
      'RedisClient.create("a", 1);',
      ['= REDIS_HOST a jedis', '= REDIS_PORT 1 jedis'],
    ],
    [
      'redis.clients.jedis.*',
      `${config} RedisClient.builder().hostAndPort("a", 1).clientConfig(c).build();`,
      ['= REDIS_URL redis://a:1 jedis', '= REDIS_PASSWORD p jedis'],
    ],
    ['io.lettuce.core.*', 'RedisClient.create("redis://a:1");', ['= REDIS_URL redis://a:1 lettuce']],
  ])('%s: %s', (name, statements, expected) => {
    const text = `import ${name};\nclass App { void run() { ${statements} } }`;
    expect(usesOf({ [`${main}/App.java`]: text })).toEqual(expected);
  });
});

describe('Lettuce, Spring Data and Redisson', () => {
  test.each([
    ['RedisClient c = RedisClient.create("redis://pw@cache:6379/1");', ['= REDIS_URL redis://pw@cache:6379/1 lettuce']],
    [
      'RedisClient c = RedisClient.create(RedisURI.create("cache", 6380));',
      ['= REDIS_HOST cache lettuce', '= REDIS_PORT 6380 lettuce'],
    ],
    [
      'RedisURI u = RedisURI.Builder.redis("cache", ' +
        '6380).withPassword("p".toCharArray()).withSsl(true).withDatabase(2).build();',
      [
        '= REDIS_HOST cache lettuce',
        '= REDIS_PORT 6380 lettuce',
        '= REDIS_DB 2 lettuce',
        '= REDIS_TLS true lettuce',
        '= REDIS_PASSWORD p lettuce',
      ],
    ],
    [
      'RedisURI u = RedisURI.builder().withSentinel("a", 1).withSentinel("b", 2).withSentinelMasterId("main").build();',
      ['= REDIS_SENTINEL_NAME main lettuce', '= REDIS_SENTINELS a:1,b:2 lettuce'],
    ],
    [
      'RedisStandaloneConfiguration c = new RedisStandaloneConfiguration("cache", 6380); ' +
        'c.setPassword(RedisPassword.of("p")); c.setDatabase(1);',
      [
        '= REDIS_HOST cache spring-data-redis',
        '= REDIS_PORT 6380 spring-data-redis',
        '= REDIS_PASSWORD p spring-data-redis',
        '= REDIS_DB 1 spring-data-redis',
      ],
    ],
    [
      'var c = new JedisConnectionFactory(); c.setHostName(System.getenv("REDIS_HOST")); c.setPort(6379);',
      ['REDIS_HOST REDIS_HOST - spring-data-redis', '= REDIS_PORT 6379 spring-data-redis'],
    ],
    [
      'var c = new RedisSentinelConfiguration().master("main").sentinel("a", 26379).sentinel("b", 26379);',
      ['= REDIS_SENTINEL_NAME main spring-data-redis', '= REDIS_SENTINELS a:26379,b:26379 spring-data-redis'],
    ],
    [
      'var c = new RedisClusterConfiguration(Arrays.asList("a:1", "b:2"));',
      ['= REDIS_CLUSTER_NODES a:1,b:2 spring-data-redis'],
    ],
    [
      'config.useSingleServer().setAddress("redis://cache:6379").setPassword("p").setDatabase(1);',
      ['= REDIS_DB 1 redisson', '= REDIS_PASSWORD p redisson', '= REDIS_URL redis://cache:6379 redisson'],
    ],
    [
      'SingleServerConfig s = config.useSingleServer(); s.setAddress("redis://" + System.getenv("REDIS_HOST") + ' +
        '":6379");',
      ['REDIS_HOST REDIS_HOST - redisson', '= REDIS_PORT 6379 redisson'],
    ],
    [
      'config.useClusterServers().addNodeAddress("redis://a:1", "redis://b:2");',
      ['= REDIS_CLUSTER_NODES redis://a:1,redis://b:2 redisson'],
    ],
    [
      'config.useSentinelServers().setMasterName("main").addSentinelAddress("redis://a:1");',
      ['= REDIS_SENTINELS redis://a:1 redisson', '= REDIS_SENTINEL_NAME main redisson'],
    ],
    ['Redis.createClient(vertx, "redis://cache");', ['= REDIS_URL redis://cache vertx-redis']],
  ])('%s', (statements, expected) => {
    expect(body(statements).toSorted()).toEqual(expected.toSorted());
  });
});
