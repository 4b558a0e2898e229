import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, connect } from 'node:net';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { listenPrivately } from './private-port.ts';

async function startGreeter(): Promise<number> {
  const server = await listenPrivately((socket) => socket.end('hello'));
  onTestFinished(() => void server.close());
  return (server.address() as AddressInfo).port;
}

/** What another process hears there. */
async function hearInChild(port: number, uid?: number): Promise<string> {
  const change = uid === undefined ? '' : `process.setuid(${uid});`;
  const script = `${change} net.connect(${port}, '127.0.0.1').on('error', () => {}).pipe(process.stdout)`;
  return (await promisify(execFile)(process.execPath, ['-e', script])).stdout;
}

test('this process and other processes of its user get in', async () => {
  const port = await startGreeter();
  expect(String(await once(connect(port, '127.0.0.1'), 'data'))).toBe('hello');
  expect(await hearInChild(port)).toBe('hello');
});

test.runIf(process.geteuid?.() === 0)("another user's connection is closed", async () => {
  expect(await hearInChild(await startGreeter(), 65_534)).toBe('');
});
