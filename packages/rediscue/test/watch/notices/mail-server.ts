import { text } from 'node:stream/consumers';
import { SMTPServer, type SMTPServerOptions } from 'smtp-server';
import type { World } from '../../../../../testbed/world.ts';

export const password = 'p7Kx2mQz9Vt4';

/** A mail server that takes mail for example.com, from `redis` with its password where it offers a login. */
export async function mailServer(world: World, options: SMTPServerOptions = {}) {
  const mails: { recipients: string[]; text: string }[] = [];
  const server = new SMTPServer({
    disabledCommands: ['AUTH', 'STARTTLS'],
    size: 1_000_000,
    onAuth: ({ username, password: given }, _, done) =>
      username === 'redis' && given === password ? done(null, { user: username }) : done(new Error('Invalid login')),
    onRcptTo: ({ address }, _, done) =>
      address.endsWith('@example.com') ? done() : done(Object.assign(new Error('No such user'), { responseCode: 550 })),
    onData: (stream, { envelope }, done) => {
      void text(stream).then((mail) => {
        mails.push({ recipients: envelope.rcptTo.map(({ address }) => address), text: mail });
        done();
      });
    },
    ...options,
  });
  server.on('error', () => undefined);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  world.defer(() => new Promise<void>((resolve) => server.close(resolve)));
  const { port } = server.server.address() as { port: number };
  return { mails, settings: { host: '127.0.0.1', port, from: 'Redis <redis@example.com>', to: ['ops@example.com'] } };
}
