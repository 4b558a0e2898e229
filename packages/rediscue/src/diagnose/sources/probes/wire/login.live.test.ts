import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { createServer } from 'node:tls';
import { expect, onTestFinished, test } from 'vitest';
import { Authority, World } from '../../../../../../../testbed/index.ts';
import { endpointAt, noTlsFiles, parseTarget } from '../../../../redis/target/index.ts';
import { ProbeContext } from '../context.ts';
import { openAgain } from './login.ts';
import { peerOf } from './open.ts';
import { readOwnTls } from './own-files.ts';
import { stageOf } from './stage.ts';

test.each([
  ['the right certificate', {}, true, true],
  ['a certificate for another name', { altNames: ['DNS:other'] }, true, false],
  ['an expired certificate', { fromDays: -3, toDays: -1 }, true, false],
  ['a certificate of an unknown authority', {}, false, false],
])('a second connection checks again before it sends the password: %s', async (_, issue, isTrusted, isAccepted) => {
  const world = new World();
  onTestFinished(() => world.end());
  const authority = new Authority(world);
  const { certificate, key } = authority.issue('server', issue);
  let received = '';
  const server = createServer({ cert: readFileSync(certificate), key: readFileSync(key) }, (socket) => {
    socket.on('error', () => undefined);
    socket.on('data', (data) => {
      received += data;
      socket.write('+OK\r\n');
    });
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const closed = new Promise((resolve) => server.once('connection', (socket) => socket.once('close', resolve)));

  const { port } = server.address() as AddressInfo;
  const password = world.secret();
  const url = `rediss://:${password}@127.0.0.1:${port}${isTrusted ? `?ssl_ca_certs=${authority.certificate}` : ''}`;
  const target = parseTarget(url, { kind: 'argument', name: null, place: null }, {});
  const own = await readOwnTls(target.tls ?? noTlsFiles);
  if (!('context' in own)) throw new Error(own.reason);
  const options = { budgetMs: 10_000, windowMs: 200, write: false, project: '.', environment: {} };
  const context = new ProbeContext(options, new AbortController().signal);
  const endpoint = endpointAt('127.0.0.1', port);
  const stage = { ...stageOf(endpoint, target, context, peerOf(endpoint, '127.0.0.1'), 1), deadline: () => 10_000 };

  const connection = await openAgain(stage, own, target.credentials, null);
  connection?.close();
  await closed;
  expect(connection !== null).toBe(isAccepted);
  expect(received.includes(password)).toBe(isAccepted);
});
