import { readFileSync } from 'node:fs';
import tls from 'node:tls';
import * as fc from 'fast-check';
import { afterEach, expect, it } from 'vitest';
import { Authority } from '../../../../../testbed/certificates.ts';
import { eventually } from '../../../../../testbed/eventually.ts';
import { World } from '../../../../../testbed/world.ts';
import { Notices } from '../../../src/watch/notices/queue.ts';
import type { Service } from '../../../src/watch/notices/service.ts';
import email from '../../../src/watch/notices/services/email.ts';
import { mailServer, password } from './mail-server.ts';
import { anyNotice, notice } from './notices.ts';

const sending = { now: Date.now(), signal: new AbortController().signal };

let world = new World();
afterEach(async () => {
  await world.end();
  world = new World();
});

const send = (settings: Parameters<typeof email.send>[1], given = notice) =>
  email.send(email.message(given, null), settings, sending);

it('sends a mail, in which texts are neither headers nor HTML', async () => {
  const { mails, settings } = await mailServer(world);
  const headline = 'A\r\nBcc: all@example.com\r\n\r\n<b>küche</b> & "more"';
  expect(await send(settings, { ...notice, headline })).toEqual({ ok: true });
  const [mail] = mails;
  expect(mail?.recipients).toEqual(['ops@example.com']);
  expect(mail?.text).not.toMatch(/^Bcc:/im);
  expect(mail?.text).toMatch(/^Subject: =\?UTF-8\?/m);
  expect(mail?.text).toContain('&lt;b&gt;k=C3=BCche&lt;/b&gt;');
  expect(mail?.text.split('text/html')[1]).not.toContain('<b>');
});

it('never makes a mail that is too large', async () => {
  await fc.assert(
    fc.property(anyNotice, (given) => {
      const { subject, text: plain, html, references } = email.message(given, null);
      expect(subject.length).toBeLessThanOrEqual(150);
      expect(subject + references).not.toMatch(/[\r\n]/);
      expect(Buffer.byteLength(plain + html)).toBeLessThan(500_000);
    }),
    { numRuns: 30, endOnFailure: true },
  );
});

it('reports recipients that are refused, and does not send again to the others', async () => {
  const { mails, settings } = await mailServer(world);
  const delivery = await send({ ...settings, to: ['ops@example.com', 'nobody@elsewhere.example'] });
  expect(delivery).toEqual({ ok: false, why: 'it refuses 1 of the recipients', mayRetry: false });
  expect(mails).toHaveLength(1);
});

it('sends the mail again to a recipient that was greylisted, and to no other', async () => {
  let isKnown = false;
  const { mails, settings } = await mailServer(world, {
    onRcptTo: ({ address }, _, done) => {
      if (address !== 'new@example.com' || isKnown) return done();
      isKnown = true;
      done(Object.assign(new Error('Greylisted'), { responseCode: 450 }));
    },
  });
  const to = ['ops@example.com', 'new@example.com'];
  const channel = { name: 'mail', service: email as Service, settings: { ...settings, to }, problem: null };
  const notices = new Notices({ channels: [{ ...channel, wake: ['page', 'ticket'] }] });
  world.defer(() => notices.stop());
  notices.tell(notice);
  await eventually('both have the mail', () => mails.length === 2);
  expect(mails.map(({ recipients }) => recipients)).toEqual([['ops@example.com'], ['new@example.com']]);
});

it('tries again when the server is busy, and not when it refuses', async () => {
  const busy = await mailServer(world, {
    onMailFrom: (_, __, done) => done(Object.assign(new Error('Try again later'), { responseCode: 451 })),
  });
  expect(await send(busy.settings)).toMatchObject({ ok: false, mayRetry: true });
  const { settings } = await mailServer(world);
  expect(await send({ ...settings, to: 'nobody@elsewhere.example' })).toMatchObject({ ok: false, mayRetry: false });
});

it('logs in over STARTTLS and TLS, and never without', async () => {
  const authority = new Authority(world);
  const { certificate, key } = authority.issue('mail');
  const files = { cert: readFileSync(certificate), key: readFileSync(key), disabledCommands: [] };
  const login = { username: 'redis', password, tls: true };
  const starttls = await mailServer(world, files);
  expect(await send({ ...starttls.settings, ...login })).toMatchObject({
    ok: false,
    why: expect.stringContaining('certificate'),
  });

  const before = tls.getCACertificates('default');
  world.defer(() => tls.setDefaultCACertificates(before));
  tls.setDefaultCACertificates([...before, readFileSync(authority.certificate, 'utf8')]);
  expect(await send({ ...starttls.settings, ...login })).toEqual({ ok: true });
  const refused = await send({ ...starttls.settings, ...login, password: 'wrong-k7Qz4m' });
  expect(refused).toMatchObject({
    ok: false,
    mayRetry: false,
    why: expect.stringContaining('the user or the password'),
  });
  expect(JSON.stringify(refused)).not.toContain('k7Qz4m');

  const plain = await mailServer(world, { disabledCommands: ['STARTTLS'], allowInsecureAuth: true });
  expect(await send({ ...plain.settings, ...login })).toMatchObject({ ok: false });
  expect(plain.mails).toEqual([]);
});

it('says that nobody listens', async () => {
  const { settings } = await mailServer(world);
  await world.end();
  expect(await send(settings)).toMatchObject({ ok: false, mayRetry: true });
});

it('takes the port from a host that has one', async () => {
  const { mails, settings } = await mailServer(world);
  const { port, ...rest } = settings;
  await send({ ...rest, host: `127.0.0.1:${port}` });
  expect(mails).toHaveLength(1);
});
