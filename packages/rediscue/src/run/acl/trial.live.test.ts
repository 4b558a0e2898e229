import { expect, test } from 'vitest';
import { startServer, World } from '../../../../../testbed/index.ts';
import { parseCommandTable, type Reply } from '../../redis/index.ts';
import { refusalBy } from './evaluate.ts';
import { rulesAllowing } from './propose.ts';
import { refusedSince } from './refused-since.ts';
import type { AclServer } from './server.ts';
import { tryRights } from './trial.ts';
import { type Use, usesOf } from './use.ts';

const commands = (
  'GET a,SET a 1,SET a 1 get,INCR a,EXISTS a,LPOP a,DEL a,COPY a b,COPY b a,ZUNIONSTORE b 1 a,SORT a STORE b,' +
  'SORT a BY nosort,SORT a BY a*,SORT_RO a GET #'
)
  .split(',')
  .map((command) => ({ client: '', words: command.split(' ') }));

test('a trial and the compared rules refuse what the server refuses', async ({ skip }) => {
  await using world = new World();
  const server = await startServer(world);
  const admin = await server.client();
  const all = async (list: string[][]) => {
    const replies: unknown[] = [];
    for (const words of list) replies.push(await admin.call(...words));
    return replies;
  };
  const at = { name: 'server', all, call: (...words: string[]) => admin.call(...words) } as unknown as AclServer;
  const table = parseCommandTable((await admin.call('COMMAND')) as Reply) ?? new Map();
  if (!table.has('sort_ro')) skip();
  const uses = (await usesOf(at, commands, table)) as Use[];
  const login = { username: 'app', password: world.secret() };
  for (const keys of ['~*', '~a*', '%R~*', '%W~*', '%R~a %W~b', '%R~a* %W~a']) {
    const rules = ['+@all', ...keys.split(' ')];
    await admin.call('ACL', 'SETUSER', 'app', 'reset', 'on', `>${login.password}`, ...rules);
    const app = await server.client(login);
    const { rights, refusals } = await tryRights(at, null, rules, uses, table);
    for (const [index, { words }] of commands.entries()) {
      const works = !/NOPERM|ACL/.test((await app.refusal(...words)) ?? '');
      const judged = [refusals[index], refusalBy(rights, uses[index] as Use, table)];
      expect(
        judged.map((refusal) => refusal === null),
        `${keys}: ${words}`,
      ).toEqual([works, works]);
    }
  }
  // Of an idle client, only the command is known.
  const idle = [{ ...(uses[1] as Use), words: [], keys: [] }];
  expect((await tryRights(at, null, ['(+set ~app:*)'], idle, table)).refusals).toEqual([null]);
  expect((await tryRights(at, null, ['(+get ~app:*)'], idle, table)).refusals).toMatchObject([{ what: 'command' }]);
  // A write to a key that was read-only before is no new refusal.
  const readOnly = { isOn: true, rules: ['%R~a', '+@all'] };
  await admin.call('ACL', 'SETUSER', 'app', 'resetkeys', '%R~a');
  await admin.call('ACL', 'LOG', 'RESET');
  await (await server.client(login)).refusal('SET', 'a', '1');
  expect(await refusedSince(at, 'app', readOnly, 0)).toBeNull();
  await admin.call('ACL', 'SETUSER', 'app', 'resetkeys');
  expect(await refusedSince(at, 'app', readOnly, 0)).toMatch('refused the key a');
  expect(rulesAllowing([{ what: 'key', object: '*', command: 'sort' }])).toEqual(['%R~*']);
});
