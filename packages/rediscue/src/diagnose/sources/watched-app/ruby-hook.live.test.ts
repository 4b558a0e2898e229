import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { can, capabilities, listen, strangers, World } from '../../../../../../testbed/index.ts';
import { eventsOf, serverForApps } from './events.fixture.ts';
import { socketVariable } from './events.ts';
import { rubyHook } from './ruby-hook.ts';

/** Line 2 makes the client, and line 6 sends DEL. */
const app = (options: string) => `require 'redis'
client = Redis.new(${options}, db: 2, reconnect_attempts: 0)
client.set('private-key', 'private-value' * 20000)
puts client.get('private-key').size
begin
  client.del('private-key')
rescue Redis::CommandError
  puts 'refused'
end
`;

describe.skipIf(!can('rubyClients') && !process.env.CI)(`the hook of Ruby (${capabilities.rubyClients.how})`, () => {
  let world: World;
  let variables: Awaited<ReturnType<typeof serverForApps>>;
  beforeAll(async () => {
    world = new World();
    variables = await serverForApps(world);
  });
  afterAll(() => world.end());
  const run = (text: string, files: Record<string, string> = {}, more: Record<string, string> = {}, ruby = ['ruby']) =>
    eventsOf(
      world,
      rubyHook,
      [...ruby, 'app.rb'],
      { 'app.rb': text, ...files },
      { ...variables, RUBYLIB: process.env.RUBYLIB ?? '', ...more },
    );

  const tcp = "host: 'localhost', port: ENV['PORT'].to_i";
  const tls = "host: 'localhost', port: ENV['TLS_PORT'].to_i, ssl: true";
  const login = "username: 'shop', password: ENV['PASSWORD']";
  it.each([
    ['tcp', tcp],
    ['tls', `${tls}, ssl_params: { ca_file: ENV['CA'] }`],
    ['unix', "path: ENV['SOCKET']"],
    ['hiredis', `${tcp}, driver: :hiredis`],
  ])('follows a client: %s', async (way, options) => {
    const { output, all, placeOf, text } = await run(app(`${options}, ${login}`));
    expect(output).toBe('260000\nrefused\n');
    expect(all('client').map(placeOf)).toEqual(['app.rb:2']);
    const target = way === 'unix' ? { path: variables.SOCKET } : { host: 'localhost' };
    expect(all('connect')).toMatchObject([{ ...target, client: all('client')[0]?.client }]);
    expect(all('tls')).toHaveLength(way === 'tls' ? 1 : 0);
    expect([...all('failed'), ...all('closed')]).toEqual([]);
    expect(all('login')).toMatchObject([{ user: 'shop', password: variables.PASSWORD }]);
    expect(all('select')).toMatchObject([{ database: 2 }]);
    expect(all('replied').map(({ command }) => command)).toEqual(expect.arrayContaining(['SET', 'GET']));
    const refused = all('refused').filter(({ command }) => !command?.startsWith('CLIENT'));
    expect(refused).toMatchObject([{ command: 'DEL', reply: expect.stringMatching(/^NOPERM/) }]);
    expect(placeOf(refused[0])).toBe('app.rb:6');
    expect(text).not.toContain('private-');
  });

  it.each([
    ["host: 'localhost', port: ENV['CLOSED_PORT'].to_i", 'ECONNREFUSED', 'connect'],
    ["port: ENV['CLOSED_PORT'].to_i, driver: :hiredis", 'ECONNREFUSED', 'connect'],
    ["path: 'none.sock'", 'ENOENT', 'connect'],
    // No resolver asks a server for a name with an empty label.
    ["host: 'cache..invalid'", 'ENOTFOUND', 'connect'],
    [tls, 'DEPTH_ZERO_SELF_SIGNED_CERT', 'tls'],
  ])('reports the failure of %s', async (options, code, during) => {
    const { output, all } = await run(app(options));
    expect(all('failed'), output).toMatchObject([{ code, during }]);
    expect(all('connect')).toMatchObject([{ client: all('client')[0]?.client }]);
    expect(output).not.toContain('rediscue');
  });

  it('reports a server that never answers', async () => {
    const { port } = await listen(world, strangers.silent);
    const { all } = await run(app(`host: '127.0.0.1', port: ${port}, read_timeout: 0.5`));
    expect(all('failed')).toMatchObject([{ code: 'ETIMEDOUT', during: 'use' }]);
  });

  it('sees a client without a library, in threads and forked children', async () => {
    const { output, all } = await run(`require 'socket'
def ping(socket) = (socket.write("*1\\r\\n$4\\r\\nPING\\r\\n"); puts socket.gets.chomp)
Thread.new { ping TCPSocket.new('127.0.0.1', ENV['PORT']) }.join
Socket.tcp('localhost', ENV['PORT'].to_i, connect_timeout: 30) { |socket| ping socket }
$stdout.flush
Process.wait(fork { ping UNIXSocket.new(ENV['SOCKET']) })`);
    expect(output).toBe('+PONG\n'.repeat(3));
    expect([all('hello').length, all('connect').length, all('replied').length]).toEqual([2, 3, 3]);
  });

  it("works under bundle exec, and keeps the user's RUBYOPT", async () => {
    const files = { Gemfile: "gem 'redis'", 'mine.rb': '$mine = 1' };
    const text = `${app(`${tcp}, ${login}`)}p $mine`;
    const { output, all, placeOf } = await run(text, files, { RUBYOPT: '-r./mine' }, ['bundle', 'exec', 'ruby']);
    expect(output).toMatch(/260000\nrefused\n1\n$/);
    expect(all('refused').map(placeOf)).toEqual(['app.rb:6']);
  });

  it('reports variables in order, and files, without their content', async () => {
    const { all, placeOf, project, text } = await run(
      `ENV.to_h
ENV.fetch('CACHE_URL') { 'default' }
ENV['CACHE_URL'] = File.open('.env', 'rb:bom|utf-8', &:read)
ENV['CACHE_URL']; ENV['CACHE_URL']; File.read('a.yml', encoding: 'UTF-8')`,
      { '.env': 'private-value', 'a.yml': '' },
    );
    const own = all('variable').filter(placeOf);
    expect(own.map((event) => [event.name, event.action, event.wasSet, placeOf(event)])).toEqual([
      ['*', 'read', true, 'app.rb:1'],
      ['CACHE_URL', 'read', false, 'app.rb:2'],
      ['CACHE_URL', 'set', false, 'app.rb:3'],
      ['CACHE_URL', 'read', true, 'app.rb:4'],
    ]);
    expect(all('file').map(({ path }) => path)).toEqual([join(project, '.env'), join(project, 'a.yml')]);
    expect(text).not.toContain('private-');
  });

  it('leaves the app alone when Rediscue is gone', async () => {
    const { output, status } = await run(app(tcp), {}, { [socketVariable]: join(world.folder, 'gone') });
    expect([output, status]).toEqual(['260000\n', 0]);
  });
});
