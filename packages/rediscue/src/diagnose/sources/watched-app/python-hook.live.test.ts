import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { can, capabilities, listen, strangers, World } from '../../../../../../testbed/index.ts';
import { eventsOf, serverForApps } from './events.fixture.ts';
import { socketVariable } from './events.ts';
import { pythonFiles, pythonHook } from './python-hook.ts';

const python = process.env.RUN_PYTHON ?? '/usr/bin/python3';
const preludes = {
  plain: '',
  gevent: 'from gevent import monkey; monkey.patch_all()',
  eventlet: 'import eventlet; eventlet.monkey_patch()',
  asyncio: '',
  uvloop: 'import asyncio, uvloop; asyncio.set_event_loop_policy(uvloop.EventLoopPolicy())',
};
type Style = keyof typeof preludes;
const styles = Object.keys(preludes) as Style[];

/** Line 4 makes the client, and line 8 sends DEL. */
function app(style: Style, options: string): string {
  const isAsync = style === 'asyncio' || style === 'uvloop';
  const wait = isAsync ? 'await ' : '';
  return `${preludes[style]}
import asyncio, os, redis.asyncio; E = os.environ
${isAsync ? 'async ' : ''}def main():
    client = redis.${isAsync ? 'asyncio.' : ''}Redis(${options}, db=2, **without_retries)
    ${wait}client.set('private-key', 'private-value' * 20000)
    print(len(${wait}client.get('private-key')))
    try:
        ${wait}client.delete('private-key')
    except redis.exceptions.NoPermissionError:
        print('refused')
without_retries = {'retry': None} if redis.VERSION[0] >= 6 else {}
${isAsync ? 'asyncio.run(main())' : 'main()'}
`;
}

describe.skipIf(!can('pythonClients') && !process.env.CI)(
  `the hook of Python (${capabilities.pythonClients.how})`,
  () => {
    let world: World;
    let variables: Awaited<ReturnType<typeof serverForApps>>;
    beforeAll(async () => {
      world = new World();
      variables = await serverForApps(world);
    });
    afterAll(() => world.end());
    const run = (text: string, files: Record<string, string> = {}, more: Record<string, string> = {}) =>
      eventsOf(
        world,
        pythonHook,
        [python, '-BWignore', 'app.py'],
        { 'app.py': text, ...files },
        { ...variables, ...more },
      );

    const ways = {
      tcp: "host='localhost', port=int(E['PORT'])",
      tls: "host='localhost', port=int(E['TLS_PORT']), ssl=True, ssl_ca_certs=E['CA']",
      unix: "unix_socket_path=E['SOCKET']",
    };
    const pairs = styles
      .flatMap((style) => (['tcp', 'tls', 'unix'] as const).map((way) => [style, way] as const))
      // redis-py 4 takes eventlet's "nothing to read" for an error, also without the hook.
      .filter(([style, way]) => style !== 'eventlet' || way !== 'tls');
    it.each(pairs)('follows a client: %s, %s', async (style, way) => {
      const login = "username='shop', password=E['PASSWORD'], socket_timeout=60";
      const { output, all, placeOf, text } = await run(app(style, `${ways[way]}, ${login}`));
      expect(output).toBe('260000\nrefused\n');
      expect(all('client').map(placeOf)).toEqual(['app.py:4']);
      const target = way === 'unix' ? { path: variables.SOCKET } : { host: 'localhost' };
      expect(all('connect')).toMatchObject([{ ...target, client: all('client')[0]?.client }]);
      expect(all('tls')).toHaveLength(way === 'tls' ? 1 : 0);
      expect(all('failed')).toEqual([]);
      expect(all('login')[0]).toMatchObject({ user: 'shop', password: variables.PASSWORD });
      expect(all('select')[0]?.database).toBe(2);
      expect(all('replied').map(({ command }) => command)).toEqual(expect.arrayContaining(['SET', 'GET']));
      const refused = all('refused').filter(({ command }) => !command?.startsWith('CLIENT'));
      expect(refused).toMatchObject([{ command: 'DEL', reply: expect.stringMatching(/^NOPERM/) }]);
      expect(placeOf(refused[0])).toBe('app.py:8');
      expect(text).not.toContain('private-');
    });

    const faults = {
      'a closed port': ["host='localhost', port=int(E['CLOSED_PORT'])", 'ECONNREFUSED', 'connect'],
      'a missing socket': ["unix_socket_path='none.sock'", 'ENOENT', 'connect'],
      // No resolver asks a server for a name with an empty label.
      'a bad name': ["host='cache..invalid'", 'ENOTFOUND', 'connect'],
      'an unknown certificate': [
        "host='localhost', port=int(E['TLS_PORT']), ssl=True",
        'DEPTH_ZERO_SELF_SIGNED_CERT',
        'tls',
      ],
    } as const;
    const faultPairs = styles.flatMap((style) =>
      Object.entries(faults).map(([name, fault]) => ({ style, name, fault })),
    );
    it.each(faultPairs)('reports $name: $style', async ({ style, fault: [options, code, during] }) => {
      const { output, all } = await run(app(style, options));
      expect(all('failed'), output).toMatchObject([{ code, during }]);
      expect(all('connect')).toMatchObject([{ client: all('client')[0]?.client }]);
    });

    it.each(['plain', 'asyncio'] as const)('reports a server that never answers: %s', async (style) => {
      const { port } = await listen(world, strangers.silent);
      const { all } = await run(app(style, `host='127.0.0.1', port=${port}, socket_timeout=0.5`));
      expect(all('failed')[0]).toMatchObject({ code: 'ETIMEDOUT', during: 'use' });
    });

    it('reports an answer that is not RESP', async () => {
      const { port } = await listen(world, (socket) =>
        socket.once('data', () => socket.end('HTTP/1.1 400 Bad\r\n\r\n')),
      );
      expect((await run(app('plain', `host='127.0.0.1', port=${port}`))).all('not-resp')[0]?.looksLike).toBe('http');
    });

    it('forgets a connection with another protocol', async () => {
      const { port } = await listen(world, strangers.silent);
      const { all } = await run(`import socket; socket.create_connection(('127.0.0.1', ${port})).sendall(b'GET /')`);
      expect([all('other-protocol').length, all('sent').length]).toEqual([1, 0]);
    });

    it('takes waiting for messages for no failure, and matches the replies of a pipeline', async () => {
      const { all, output } = await run(`import os, redis
client = redis.Redis(port=int(os.environ['PORT']))
channel = client.pubsub(); channel.subscribe('a', 'b')
while channel.get_message(timeout=0.3): pass
pipe = client.pipeline(transaction=False)
pipe.rpush('list', *['-x'] * 3000).lrange('list', 0, -1).incr('list').get('nothing').execute(raise_on_error=False)`);
      expect(output).toBe('');
      expect(all('failed')).toEqual([]);
      expect(all('refused').filter(({ command }) => !command?.startsWith('CLIENT'))).toMatchObject([
        { command: expect.stringMatching(/^INCR/) },
      ]);
      expect(all('replied').at(-1)?.command).toBe('GET');
    });

    it('follows threads, forked and spawned children, and one that closes all descriptors', async () => {
      const { all, output } = await run(`import multiprocessing as mp, os, redis, threading
client = redis.Redis(port=int(os.environ['PORT']))
def work(): client.ping()
def daemon():
    os.closerange(3, 100)
    with open('log', 'w+') as log:
        redis.Redis(port=int(os.environ['PORT'])).echo('x')
        log.seek(0); print(repr(log.read()))
if __name__ == '__main__':
    for kind in threading.Thread, mp.get_context('fork').Process, mp.get_context('spawn').Process:
        child = kind(target=work); child.start(); child.join()
    if os.fork() == 0: work(); daemon()
    else: os.wait()`);
      expect(output).toBe("''\n");
      expect(all('replied').filter(({ command }) => command === 'PING')).toHaveLength(4);
      expect(all('replied').filter(({ command }) => command === 'ECHO')).toHaveLength(1);
    });

    it('tells clients that are kept from those that are freed', async () => {
      const { all } = await run(`import gc, os, redis
def use(): client = redis.Redis(port=int(os.environ['PORT'])); client.ping(); return client
kept = [use(), use()]
use(); gc.collect()`);
      expect([all('client').length, all('client-closed').length, all('closed').length]).toEqual([3, 1, 1]);
    });

    it('reports variables in order, and files, without their content', async () => {
      const { all, placeOf, project, text } = await run(
        `import os
copies = dict(os.environ), os.environ.copy(), {**os.environ}, list(os.environ.items())
os.getenv('CACHE_URL')
os.environ['CACHE_URL'] = open('.env').read()
os.environ['CACHE_URL']; os.environ['CACHE_URL']`,
        { '.env': 'private-value' },
      );
      const own = all('variable').filter((event) => placeOf(event) && event.name !== '*');
      expect(all('variable').map(({ name }) => name)).toContain('*');
      expect(own.map((event) => [event.name, event.action, event.wasSet, placeOf(event)])).toEqual([
        ['CACHE_URL', 'read', false, 'app.py:3'],
        ['CACHE_URL', 'set', false, 'app.py:4'],
        ['CACHE_URL', 'read', true, 'app.py:5'],
      ]);
      expect(all('file')).toContainEqual({ event: 'file', path: join(project, '.env') });
      expect(text).not.toContain('private-');
    });

    it("runs the user's sitecustomize, imports nothing slow, and writes no file", async () => {
      const { output, folder } = await eventsOf(
        world,
        pythonHook,
        [python, 'app.py'],
        {
          'app.py': `import sys, sitecustomize
print(sitecustomize.MINE, [name for name in ('socket', 'ssl', 'asyncio', 'json') if name in sys.modules])`,
          'lib/sitecustomize.py': 'MINE = 1; print("mine")',
        },
        { PYTHONPATH: 'lib' },
      );
      expect(output).toBe('mine\n1 []\n');
      const copied = [...pythonFiles(), '__pycache__', 'rediscue_hook', 'rediscue_hook/__pycache__'];
      expect(readdirSync(join(folder, 'python'), { recursive: true }).sort()).toEqual(copied.sort());
    });

    it('leaves the app alone when Rediscue is gone', async () => {
      const { output, status } = await run(
        app('plain', ways.tcp),
        {},
        { [socketVariable]: join(world.folder, 'gone') },
      );
      expect([output, status]).toEqual(['260000\n', 0]);
    });
  },
);
