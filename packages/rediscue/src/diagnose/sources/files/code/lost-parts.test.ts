import { expect, test } from 'vitest';
import { foundInFiles } from '../../../judge/found-in-files.fixture.ts';

const lost = async (file: string, code: string) =>
  (
    await foundInFiles(
      { '.env': 'REDIS_URL=rediss://shop:u8Zr2Kq0pLw5@cache.example.com:6379\n', [file]: code },
      /^(?:auth|tls)\//,
    )
  )
    .map((each) => /leaves out (?:the )?(\w+)/.exec(each)?.[1])
    .toSorted();

const python = (options: string) =>
  'import os\nfrom urllib.parse import urlparse\nimport redis\nurl = urlparse(os.environ["REDIS_URL"])\n' +
  `redis.Redis(host=url.hostname, port=url.port, ${options})\n`;
const ruby = (options: string) =>
  `require 'redis'\nuri = URI.parse(ENV['REDIS_URL'])\nRedis.new(host: uri.host, port: uri.port, ${options})\n`;
const php = (options: string) =>
  `<?php\n$url = parse_url(getenv('REDIS_URL'));\nnew Predis\\Client(['host' => $url['host'], ${options}]);\n`;
const go = (options: string) =>
  'package shop\n\nimport (\n\t"net/url"\n\t"os"\n\t"github.com/redis/go-redis/v9"\n)\n\nfunc open() *redis.Client {\n' +
  `\tu, _ := url.Parse(os.Getenv("REDIS_URL"))\n\tpassword, _ := u.User.Password()\n\treturn redis.NewClient(&redis.Options{Addr: u.Host, ${options}})\n}\n`;

test.each([
  ['app.py', python('password=url.password')],
  ['app.rb', ruby('password: uri.password')],
  ['app.php', php("'password' => $url['pass']")],
  ['app.go', go('Password: password')],
])('code leaves out parts of a URL: %s', async (file, code) => {
  expect(await lost(file, code)).toEqual(['that', 'user']);
});

test.each([
  ['app.py', python('username=url.username, password=url.password, ssl=url.scheme == "rediss"')],
  ['app.py', python('**options')],
  ['app.rb', ruby("username: uri.user, password: uri.password, ssl: uri.scheme == 'rediss'")],
  ['app.php', php("'scheme' => 'tls', 'username' => $url['user'], 'password' => $url['pass']")],
  ['app.go', go('Username: u.User.Username(), Password: password, TLSConfig: &tls.Config{}')],
])('quiet where all parts are given, or not known: %s', async (file, code) => {
  expect(await lost(file, code)).toEqual([]);
});
