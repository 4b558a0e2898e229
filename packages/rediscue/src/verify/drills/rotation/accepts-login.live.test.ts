import { expect, test } from 'vitest';
import { startServer, World } from '../../../../../../testbed/index.ts';
import { parseTarget } from '../../../redis/target/index.ts';
import { acceptsLogin } from './accepts-login.ts';

const { signal } = new AbortController();

test('a server that stalls accepts the password, and a wrong one is tried only once', async () => {
  await using world = new World();
  const server = await startServer(world);
  await server.call('ACL', 'SETUSER', 'app', 'on', '>right', '+@all');
  const name = `127.0.0.1:${server.port}`;
  const accepts = (password: string) =>
    acceptsLogin(
      name,
      parseTarget(`redis://app:${password}@${name}`, { kind: 'argument', name: null, place: null }, {}),
      signal,
    );

  await server.call('CLIENT', 'PAUSE', '4000', 'ALL');
  expect(await accepts('right')).toBe(true);

  expect(await accepts('wrong')).toBe(false);
  expect(String(await server.call('ACL', 'LOG'))).toMatch(/^count,1,reason,auth/);
});
