import { createHash } from 'node:crypto';
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer as createSecureServer } from 'node:https';
import { type AddressInfo, createServer, type Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { Authority, World } from '../../../../../../../testbed/index.ts';
import { unframe } from './engine-api.ts';
import { openEngines } from './engines.ts';
import { engineAddresses } from './sockets.ts';

let home = '';
let server: Server | undefined;
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'engines-'));
});
afterEach(async () => {
  await new Promise((resolve) => (server ? server.close(resolve) : resolve(null)));
  server = undefined;
  rmSync(home, { recursive: true, force: true });
});

describe('engine addresses', () => {
  it('takes DOCKER_HOST alone when it is set', async () => {
    expect((await engineAddresses({ HOME: home, DOCKER_HOST: 'unix:///tmp/some.sock' })).found).toEqual([
      { socketPath: '/tmp/some.sock' },
    ]);
    expect((await engineAddresses({ HOME: home, DOCKER_HOST: 'tcp://127.0.0.1:2375' })).found).toEqual([
      { host: '127.0.0.1', port: 2375 },
    ]);
  });

  it('says what it does not ask', async () => {
    expect((await engineAddresses({ HOME: home, DOCKER_HOST: 'ssh://me:pw@build.example' })).unusable).toEqual([
      { address: 'ssh://***@build.example', why: 'engines behind ssh are not asked' },
    ]);
  });

  it("reads the client's chosen context", async () => {
    const folder = join(home, '.docker', 'contexts', 'meta', createHash('sha256').update('colima').digest('hex'));
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(home, '.docker', 'config.json'), JSON.stringify({ currentContext: 'colima' }));
    writeFileSync(
      join(folder, 'meta.json'),
      JSON.stringify({ Name: 'colima', Endpoints: { docker: { Host: `unix://${home}/colima.sock` } } }),
    );
    expect((await engineAddresses({ HOME: home, XDG_RUNTIME_DIR: home })).found).toContainEqual({
      socketPath: `${home}/colima.sock`,
    });
  });

  it('finds the sockets of an engine without root, and only those that are there', async () => {
    mkdirSync(join(home, 'podman'));
    const path = join(home, 'podman', 'podman.sock');
    server = createServer();
    await new Promise<void>((resolve) => server?.listen(path, resolve));
    const { found } = await engineAddresses({ HOME: home, XDG_RUNTIME_DIR: home });
    expect(found).toContainEqual({ socketPath: path });
    expect(found).not.toContainEqual({ socketPath: join(home, 'docker.sock') });
  });
});

describe('an engine behind TLS', () => {
  const open = async (environment: Record<string, string>) => {
    const { engines, failed } = await openEngines(environment, 5000, new AbortController().signal);
    return engines.length > 0 ? 'open' : failed[0]?.why;
  };

  it('is asked with the certificates that the client has, as DOCKER_TLS_VERIFY or a context says', async () => {
    await using world = new World();
    const authority = new Authority(world);
    const [own, client] = [authority.issue('engine'), authority.issue('client')];
    const read = (file: string) => readFileSync(file);
    const ca = read(authority.certificate);
    const files = { ca, cert: read(own.certificate), key: read(own.key), requestCert: true };
    const engine = createSecureServer(files, (_, answer) => answer.end('[]'));
    await new Promise<void>((resolve) => engine.listen(0, '127.0.0.1', resolve));
    const address = `tcp://127.0.0.1:${(engine.address() as AddressInfo).port}`;
    const copyTo = (folder: string) => {
      mkdirSync(folder, { recursive: true });
      copyFileSync(authority.certificate, join(folder, 'ca.pem'));
      copyFileSync(client.certificate, join(folder, 'cert.pem'));
      copyFileSync(client.key, join(folder, 'key.pem'));
    };
    copyTo(join(home, 'certificates'));
    const secure = { HOME: home, DOCKER_HOST: address, DOCKER_TLS_VERIFY: '1' };
    expect(await open({ ...secure, DOCKER_CERT_PATH: join(home, 'certificates') })).toBe('open');
    expect(await open(secure)).toBe(`${join(home, '.docker', 'ca.pem')} can't be read`);

    const id = createHash('sha256').update('remote').digest('hex');
    const contexts = join(home, '.docker', 'contexts');
    copyTo(join(contexts, 'tls', id, 'docker'));
    mkdirSync(join(contexts, 'meta', id), { recursive: true });
    writeFileSync(
      join(contexts, 'meta', id, 'meta.json'),
      JSON.stringify({ Endpoints: { docker: { Host: address } } }),
    );
    const { engines } = await openEngines({ HOME: home, DOCKER_CONTEXT: 'remote' }, 5000, new AbortController().signal);
    expect(engines.map(({ address: { host, port } }) => `tcp://${host}:${port}`)).toContain(address);
    engine.close();
  });

  it('is recognised without them', async () => {
    server = createServer((socket) => {
      socket.on('data', () =>
        socket.end('HTTP/1.0 400 Bad Request\r\n\r\nClient sent an HTTP request to an HTTPS server.\n'),
      );
    });
    await new Promise<void>((resolve) => server?.listen(0, '127.0.0.1', resolve));
    const { port } = server.address() as AddressInfo;
    expect(await open({ HOME: home, DOCKER_HOST: `tcp://127.0.0.1:${port}` })).toBe(
      'the engine uses TLS, but DOCKER_TLS_VERIFY is not set',
    );
  });
});

describe("a container's output", () => {
  const frame = (text: string, stream = 1) =>
    Buffer.concat([Buffer.from([stream, 0, 0, 0]), Buffer.from(Uint32Array.of(0).buffer), Buffer.from(text)]).fill(
      0,
      4,
      8,
    );
  it('is taken out of its frames', () => {
    const one = frame('first\n');
    one.writeUInt32BE(6, 4);
    const two = frame('second\n', 2);
    two.writeUInt32BE(7, 4);
    expect(unframe(Buffer.concat([one, two]))).toBe('first\nsecond\n');
  });
  it('of a terminal stays as it is', () => {
    expect(unframe(Buffer.from('1:C 20 Nov 2026 10:00:00.000 # oO0OoO0OoO0Oo\n'))).toContain('oO0O');
  });
});
