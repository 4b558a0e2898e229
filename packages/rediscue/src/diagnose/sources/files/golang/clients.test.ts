import { describe, expect, test } from 'vitest';
import { body, imports, usesOf } from './golang.fixture.ts';

describe('clients', () => {
  const constants = 'const host, port = "cache", 6380\n';
  test.each([
    [
      'redis.NewClient(&redis.Options{Addr: "localhost:6379", Password: "", DB: 2})',
      ['= REDIS_URL redis://localhost:6379 go-redis', '= REDIS_DB 2 go-redis'],
    ],
    [
      'redis.NewClient(&redis.Options{Addr: ":6379", Username: "u", Password: "p", TLSConfig: ' +
        '&tls.Config{MinVersion: 3}})',
      [
        '= REDIS_URL rediss://localhost:6379 go-redis',
        '= REDIS_USERNAME u go-redis',
        '= REDIS_PASSWORD p go-redis',
        '= REDIS_TLS true go-redis',
      ],
    ],
    [
      'redis.NewClient(&redis.Options{Addr: fmt.Sprintf("%s:%d", host, port)})',
      ['= REDIS_URL redis://cache:6380 go-redis'],
    ],
    [
      'redis.NewClient(&redis.Options{Addr: os.Getenv("REDIS_HOST") + ":" + os.Getenv("REDIS_PORT")})',
      ['REDIS_HOST REDIS_HOST - go-redis', 'REDIS_PORT REDIS_PORT - go-redis'],
    ],
    [
      'redis.NewClient(&redis.Options{Addr: net.JoinHostPort(os.Getenv("REDIS_HOST"), "6379")})',
      ['REDIS_HOST REDIS_HOST - go-redis', '= REDIS_PORT 6379 go-redis'],
    ],
    [
      'redis.NewClient(&redis.Options{Network: "unix", Addr: "/run/redis.sock"})',
      ['= REDIS_URL unix:///run/redis.sock go-redis'],
    ],
    [
      'opt, err := redis.ParseURL(os.Getenv("REDIS_URL"))\nopt.Password = os.Getenv("CACHE_PASS")',
      ['REDIS_URL REDIS_URL - go-redis', 'CACHE_PASS REDIS_PASSWORD - go-redis'],
    ],
    [
      'redis.ParseURL(fmt.Sprintf("rediss://:%s@%s:%s/0", os.Getenv("A"), os.Getenv("B"), os.Getenv("C")))',
      [
        'B REDIS_HOST - go-redis',
        'C REDIS_PORT - go-redis',
        'A REDIS_PASSWORD - go-redis',
        '= REDIS_DB 0 go-redis',
        '= REDIS_TLS true go-redis',
      ],
    ],
    [
      'redis.NewFailoverClient(&redis.FailoverOptions{MasterName: "main", SentinelAddrs: []string{"a:26379", ' +
        '"b:26379"}, SentinelPassword: "s"})',
      [
        '= REDIS_SENTINEL_NAME main go-redis',
        '= REDIS_SENTINELS a:26379,b:26379 go-redis',
        '= REDIS_SENTINEL_PASSWORD s go-redis',
      ],
    ],
    [
      'redis.NewClusterClient(&redis.ClusterOptions{Addrs: []string{":7000", ":7001"}})',
      ['= REDIS_CLUSTER_NODES :7000,:7001 go-redis'],
    ],
    [
      'redis.NewClusterClient(&redis.ClusterOptions{Addrs: strings.Split(os.Getenv("REDIS_NODES"), ",")})',
      ['REDIS_NODES REDIS_CLUSTER_NODES - go-redis'],
    ],
    ['redis.NewUniversalClient(&redis.UniversalOptions{Addrs: []string{"a:1"}})', ['= REDIS_URL redis://a:1 go-redis']],
    [
      'redis.NewUniversalClient(&redis.UniversalOptions{MasterName: "m", Addrs: []string{"a:1"}})',
      ['= REDIS_SENTINEL_NAME m go-redis', '= REDIS_SENTINELS a:1 go-redis'],
    ],
    [
      'redigo.Dial("tcp", "cache:6379", redigo.DialPassword("p"), redigo.DialDatabase(1))',
      ['= REDIS_URL redis://cache:6379 redigo', '= REDIS_PASSWORD p redigo', '= REDIS_DB 1 redigo'],
    ],
    [
      'redigo.Dial("tcp", "a:1", redigo.DialUseTLS(true), redigo.DialTLSConfig(&tls.Config{InsecureSkipVerify: true}))',
      ['= REDIS_URL rediss://a:1 redigo', '= REDIS_TLS true redigo', '= REDIS_TLS_INSECURE true redigo'],
    ],
    [
      'p := &redigo.Pool{Dial: func() (redigo.Conn, error) { return redigo.DialURL(os.Getenv("REDISCLOUD_URL")) }}',
      ['REDISCLOUD_URL REDIS_URL - redigo'],
    ],
    [
      'rueidis.NewClient(rueidis.ClientOption{InitAddress: []string{"a:6379"}, Password: "p", SelectDB: 1})',
      ['= REDIS_URL redis://a:6379 rueidis', '= REDIS_PASSWORD p rueidis', '= REDIS_DB 1 rueidis'],
    ],
    [
      'valkey.NewClient(valkey.ClientOption{InitAddress: []string{"a:1", "b:2"}, Sentinel: ' +
        'valkey.SentinelOption{MasterSet: "m", Password: "s"}})',
      [
        '= REDIS_SENTINELS a:1,b:2 valkey-go',
        '= REDIS_SENTINEL_NAME m valkey-go',
        '= REDIS_SENTINEL_PASSWORD s valkey-go',
      ],
    ],
    [
      'asynq.NewServer(asynq.RedisClientOpt{Addr: os.Getenv("REDIS_ADDR"), DB: 3}, asynq.Config{})',
      ['REDIS_ADDR REDIS_QUEUE_URL - asynq', '= REDIS_QUEUE_DB 3 asynq'],
    ],
    [
      'redis.NewClient(&redis.Options{Addr: somewhere(), DB: 3, Password: os.Getenv("P")})',
      ['P REDIS_PASSWORD - go-redis'],
    ],
    ['other.NewClient(&other.Options{Addr: "localhost:6379"}) // redis', []],
  ])('%s', (statements, expected) => {
    expect(body(statements, constants)).toEqual(expected);
  });

  test('values come through settings and callers', () => {
    expect(
      usesOf({
        'config/config.go':
          'package config\nimport "os"\ntype Cache struct { Addr, Password string }\ntype Config struct { Cache ' +
          'Cache }\nfunc Load() Config { return Config{Cache: Cache{Addr: os.Getenv("CACHE_ADDR"), Password: ' +
          '"p"}} } // redis',
        'store/store.go':
          'package store\nimport "github.com/redis/go-redis/v9"\nfunc New(addr, password string) { ' +
          'redis.NewClient(&redis.Options{Addr: addr, Password: password}) }',
        'main.go':
          'package main\nimport "acme.com/shop/store"\nfunc main() { cfg := config.Load(); ' +
          'store.New(cfg.Cache.Addr, cfg.Cache.Password) } // redis',
      }),
    ).toEqual(['CACHE_ADDR REDIS_CACHE_URL - go-redis', '= REDIS_CACHE_PASSWORD p go-redis']);
  });

  test('values come from functions without parameters', () => {
    expect(
      body(
        'redis.NewClient(&redis.Options{Addr: addr()})',
        'func addr() string { if a := os.Getenv("STORE"); a != "" { return a }; return "d:1" }',
      ),
    ).toEqual(['STORE REDIS_URL redis://d:1 go-redis']);
  });

  test('constants of the package and of another one', () => {
    expect(
      usesOf({
        'a/b.go': 'package a\nconst redisAddr = "cache:1"',
        'a/c.go': `${imports}\nvar x = redis.NewClient(&redis.Options{Addr: redisAddr})`,
      }),
    ).toEqual(['= REDIS_URL redis://cache:1 go-redis']);
    expect(
      usesOf({
        'a/b.go': 'package a\nconst RedisAddr = "cache:1"',
        'c.go': `${imports}\nimport "acme.com/x/a"\nvar x = redis.NewClient(&redis.Options{Addr: a.RedisAddr})`,
      }),
    ).toEqual(['= REDIS_URL redis://cache:1 go-redis']);
  });
});
