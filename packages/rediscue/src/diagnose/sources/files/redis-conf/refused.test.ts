import { describe, expect, test } from 'vitest';
import { filesOf } from '../files.fixture.ts';
import { parseAclFile } from './acl-file.ts';
import { isRefused } from './conf.ts';
import { readWholeConf } from './follow-includes.ts';
import { parseRedisConf } from './read.ts';

const refused = (text: string) => parseRedisConf('redis.conf', text).problems.filter(isRefused);

// Both lists are what redis-server 7.0.15 answers.
describe('lines of a redis.conf', () => {
  test.each([
    'save', 'save ""', "save ''", 'save "900 1"', 'save 900 1 300 10', 'save 900 0', 'maxmemory 100MB', 'maxmemory ""',
    'maxmemory "100mb"', '"maxmemory" 100mb', 'MAXMEMORY 1gb', 'maxmemory\t1gb', 'daemonize no\r', ' # c',
    'appendonly YES', "appendonly 'yes'", 'appendfsync EVERYSEC', 'requirepass ""', 'requirepass a#b',
    'slowlog-log-slower-than -1', 'hash-max-listpack-value 5k', 'bind', 'bind * -::*', 'bind 127.0.0.1 -::1',
    'bind "127.0.0.1 ::1"', 'bind localhost', 'client-output-buffer-limit normal 0 0 0',
    'client-output-buffer-limit replica 256mb 64mb 60 pubsub 32mb 8mb 60', 'replicaof no one', 'replicaof "" ""',
    'user app on nopass', 'user app', 'oom-score-adj yes', 'list-max-listpack-size -2', 'proto-max-bulk-len 512m',
  ])('accepted: %s', (line) => expect(refused(line)).toEqual([])); // biome-ignore format: a list to read

  test.each([
    'save 900', 'save 900 1 300', 'save abc 1', 'save 0 1', 'save -1 5', 'maxmemory = 100mb', 'maxmemory=100mb',
    'maxmemory: 100mb', 'maxmemory 100 mb', 'maxmemory 1.5gb', 'maxmemory 100mib', 'maxmemory 50%', 'maxmemory -1',
    'maxmemory', 'maxmemory 100mb # c', 'maxmemory 100mb;', 'maxmemory “1gb”', 'maxmemory "100mb', 'appendonly true',
    'appendonly yes;', 'timeout 300s', 'lua-time-limit 5s', 'slowlog-log-slower-than 10ms', 'maxclients 10,000',
    'requirepass foobared # x', 'requirepass a b', 'loglevel info', 'maxmemory-policy allkeys_lru',
    'client-output-buffer-limit normal 0 0', 'client-output-buffer-limit slaves 0 0 0', 'replicaof 127.0.0.1:6379',
    'replicaof 127.0.0.1 abc', 'user app on password', 'user', 'dbfilename /data/dump.rdb', 'bind 127.0.0.1,::1',
    'bind 127.0.0.1, ::1', 'bind 127.0.0.1:6379', 'bind 0.0.0.0/0', 'bind 999.1.1.1', 'bind 127.0.0.1 # local',
    '--maxmemory 1gb', 'port\u00a06379', '\u00a0', '\u00a0# c', 'password secret',
  ])('refused: %s', (line) => expect(refused(line)).toHaveLength(1)); // biome-ignore format: a list to read

  test('the correction is the text that a server takes', () => {
    const corrected = (line: string) => {
      const { find = '', replace = '' } = refused(line)[0]?.correction ?? {};
      return line.replace(find, replace);
    };
    expect(
      ['maxmemory = 100mb', 'maxmemory=100mb', 'maxmemory: 100mb', 'bind 127.0.0.1,::1', 'password x'].map(corrected),
    ).toEqual(['maxmemory 100mb', 'maxmemory 100mb', 'maxmemory  100mb', 'bind 127.0.0.1 ::1', 'requirepass x']);
  });

  test.each([
    'aof-load-corrupt-tail-max-size 1024', 'key-memory-histograms yes', 'slowlog-entry-max-argc 32',
    'hash-min-template-entries 5', 'bitmap-default-roaring yes', 'tls-groups X25519', 'cluster-databases 16',
    'cluster-announce-client-port 7000', 'rdma-completion-vector -1', 'something-that-comes-next-year yes',
  ])('of a newer server: %s', (line) => expect(refused(line)).toEqual([])); // biome-ignore format: a list to read
});

describe('how a file is saved', () => {
  const text = 'port 6379\nmaxmemory 1gb\n';
  const problems = (bytes: Buffer) =>
    readWholeConf('redis.conf', filesOf({ 'redis.conf': bytes }), new Map())?.conf.problems.map(
      ({ place, reason }) => `${place.line}: ${reason}`,
    );
  test('a server refuses a byte order mark and UTF-16, and takes any other bytes', () => {
    expect(problems(Buffer.from(`\uFEFF${text}`))).toEqual([
      '1: the file begins with a byte-order mark: save it as UTF-8 without one',
    ]);
    expect(problems(Buffer.from(`\uFEFF${text}`, 'utf16le'))).toEqual([
      '1: the file is saved as UTF-16: save it as UTF-8',
    ]);
    expect(problems(Buffer.from(`# f\u00fcr\n${text}`, 'latin1'))).toEqual([]);
  });
});

describe('a sentinel.conf', () => {
  const monitor = 'sentinel monitor main 127.0.0.1 6379 2\n';
  const problems = (files: Record<string, string>) =>
    readWholeConf('sentinel.conf', filesOf(files), new Map())?.conf.problems.filter(isRefused);

  test.each([
    'sentinel down-after-milliseconds main 5s', 'sentinel failover-timeout main 3m', 'sentinel parallel-syncs main x',
    'sentinel auth-pass main x', 'sentinel announce-port 5s', 'sentinel resolve-hostnames yes', 'sentinel',
  ])('accepted: %s', (line) => {
    expect(problems({ 'sentinel.conf': `${line}\n${monitor}` })).toEqual([]);
  }); // biome-ignore format: a list to read

  test.each([
    'sentinel down-after-milliseconds other 5000', 'sentinel auth-pass other x', 'sentinel parallel-syncs Main 1',
    'sentinel known-replica other 1.1.1.1 1', 'sentinel down-after-milliseconds main abc',
    'sentinel down-after-milliseconds main 0', 'sentinel resolve-hostnames true', 'sentinel auth-pass main',
    'sentinel monitor main 10.0.0.1 6379 2', 'sentinel monitor two 127.0.0.1 6379 0',
  ])('refused: %s', (line) => {
    expect(problems({ 'sentinel.conf': `${monitor}${line}\n` })).toHaveLength(1);
  }); // biome-ignore format: a list to read

  test('the primary may be in a file that it includes', () => {
    const own = 'include primaries.conf\nsentinel auth-pass main x\n';
    expect(problems({ 'sentinel.conf': own, 'primaries.conf': monitor })).toEqual([]);
  });
});

describe('lines of an ACL file', () => {
  const of = (line: string) => parseAclFile('users.acl', Buffer.from(line));
  const digest = 'a'.repeat(64);

  test.each([
    'user app on >p ~* +@all', `user app on #${digest}`, 'user app  on   >p', 'user app ON', '  user app on',
    'user app',
    'user app on >p\r\nuser b on\r\n', 'user app on ~* +client|kill +get|x -client|kill +CONFIG|GET',
    'user app on +@ALL',
    'user app on %R~x* %W~y %RW~z +get', 'user app on allkeys allchannels allcommands nopass',
    'user app on (+get ~x) ()',
    'user app on (+get ~x &y) (~x)', 'user app on +get ~x)', 'user app on ~x* ~*', 'user app on ~ >',
    'user app on >p <p',
    'user app on resetkeys resetchannels resetpass reset clearselectors nocommands',
    'user app on skip-sanitize-payload sanitize-payload', 'user "app" on', 'user app on >p,~*',
    'user app on ~* reset ~x',
    'user app on +json.get +@search +@timeseries', 'user app on db=0,1 alldbs',
  ])('accepted: %s', (line) => expect(of(line)).toEqual([])); // biome-ignore format: a list to read

  test.each([
    '# c', 'user app on > password', 'user app on @all', 'user app on >p ~* +@all;', 'user app on password',
    'user app on >p ~* +@al', '\uFEFFuser app on', 'user app on >p ~* +@all # all', 'user app on #abc',
    `user app on #${digest.toUpperCase()}`, 'user\tapp\ton', 'user app on\t>p', 'USER app on', 'user app on %X~x',
    'user app on (+get ~x', 'user app on (+get on)', 'user app on ~* ~x', 'user app on &* &x', 'user app on allkeys ~x',
    'user app on <p', `user app on !${digest}`, 'user app on "~x"', 'user', 'user app on\nuser app off',
    'requirepass x',
    'user app on ,', 'user app on +', 'user app on +@read,+@write', 'user app on * +@all', 'user app on ~* +*',
    'user app on \u00a0', 'user app on +config|get|x', 'user app on +config get',
  ])('refused: %s', (line) => expect(of(line)).toHaveLength(1)); // biome-ignore format: a list to read

  test('no reason repeats what may be a password', () => {
    for (const line of ['user app on hunter2', 'user app on > hunter2', 'user app on @hunter2', 'user app on #hunter2'])
      expect(JSON.stringify(of(line))).not.toContain('hunter2');
  });
});
