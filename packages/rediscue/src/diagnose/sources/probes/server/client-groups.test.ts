import { expect, it } from 'vitest';
import { parseClientList } from '../../../../redis/index.ts';
import { clientGroups } from './client-groups.ts';

const groupsOf = (...lines: string[]) =>
  clientGroups(parseClientList(Buffer.from(lines.map((line) => `flags=N user=default ${line}`).join('\n'))) ?? []);

it('groups by name across hosts, and without a name by host', () => {
  expect(
    groupsOf(
      'addr=192.0.2.1:1 name=worker-1 omem=2000000',
      'addr=192.0.2.2:1 name=worker-2 omem=20000',
      'addr=192.0.2.2:2 name=',
      'addr=192.0.2.3:1 name=',
      'addr=192.0.2.4:1 name= flags=S',
    ),
  ).toMatchObject([
    { name: 'worker-*', count: 2, hosts: 2, unread: { count: 1, bytes: 2_000_000 } },
    { name: '', host: '192.0.2.2' },
    { name: '', host: '192.0.2.3' },
  ]);
});

it('counts as abandoned only what was not used again, and does not wait for something', () => {
  const [group] = groupsOf(
    ...['age=900 idle=899', 'age=30 idle=30', 'age=900 idle=300', 'age=4 idle=0'].map((times) => `addr=a:1 ${times}`),
    ...['flags=b', 'flags=P'].map((flags) => `addr=a:1 age=900 idle=900 ${flags}`),
  );
  expect(group?.abandoned).toMatchObject({ count: 2, openings: 2, ages: { newest: 30, oldest: 900 } });
});
