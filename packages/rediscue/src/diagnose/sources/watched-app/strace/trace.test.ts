import { describe, expect, it } from 'vitest';
import { seeded } from '../../../../../../../testbed/index.ts';
import { HookEvent } from '../events.ts';
import { Trace } from './trace.ts';

// The lines are made in the form that strace 6.1 prints.
const hex = (data: string | Buffer) => Buffer.from(data).toString('hex').replace(/../g, '\\x$&');
const fd = (inode: number) => `3<${hex(`socket:[${inode}]`)}>`;
const socket = (inode: number, thread = 10) => `${thread} socket(AF_INET, SOCK_STREAM, IPPROTO_IP) = ${fd(inode)}`;
const connect = (inode: number, ip: string, ending = ') = 0', port = 6379, thread = 10) =>
  `${thread} connect(${fd(inode)}, ${
    ip.includes(':')
      ? `{sa_family=AF_INET6, sin6_port=htons(${port}), inet_pton(AF_INET6, "${hex(ip)}", &sin6_addr)}, 28`
      : `{sa_family=AF_INET, sin_port=htons(${port}), sin_addr=inet_addr("${hex(ip)}")}, 16`
  }${ending}`;
const io = (name: string, inode: number, data: string | Buffer, shown = 4096) => {
  const bytes = Buffer.from(data);
  const dots = bytes.length > shown ? '...' : '';
  return `10 ${name}(${fd(inode)}, "${hex(bytes.subarray(0, shown))}"${dots}, 9999) = ${bytes.length}`;
};
const command = (...words: string[]) => `*${words.length}\r\n${words.map((w) => `$${w.length}\r\n${w}\r\n`).join('')}`;
const dnsAnswer = (name: string, ...ips: string[]) =>
  io(
    'read',
    9,
    Buffer.from([
      ...[0, 1, 0x81, ips.length > 0 ? 0x80 : 0x83, 0, 1, 0, ips.length, 0, 0, 0, 0],
      ...name.split('.').flatMap((label) => [label.length, ...Buffer.from(label)]),
      ...[0, 0, 1, 0, 1],
      ...ips.flatMap((ip) => [0xc0, 12, 0, 1, 0, 1, 0, 0, 0, 9, 0, 4, ...ip.split('.').map(Number)]),
    ]),
  );
const resolver = connect(9, '192.0.2.53', ') = 0', 53);
const refused = ') = -1 ECONNREFUSED (Connection refused)';
const open = [socket(1), connect(1, '127.0.0.1')];

function eventsOf(lines: readonly string[], cut = (text: string) => [text], ending = '\n'): HookEvent[] {
  const events: HookEvent[] = [];
  const trace = new Trace({ project: '/shop', cwd: '/shop', hookSocket: '/hook', send: (event) => events.push(event) });
  for (const part of cut(lines.join('\n') + ending)) trace.feed(part, 0);
  trace.flush(Number.POSITIVE_INFINITY);
  return events;
}
const short = (events: HookEvent[]) =>
  events.map((event) =>
    Object.values({ ...event, connection: undefined })
      .filter(Boolean)
      .join(' '),
  );

describe('the output of strace', () => {
  it('has the result of a non-blocking connect', () => {
    const lines = [
      socket(1),
      connect(1, '::ffff:192.0.2.1', ') = -1 EINPROGRESS (Operation now in progress)'),
      `11 getsockopt(${fd(1)}, SOL_SOCKET, SO_ERROR, [ECONNREFUSED], [4]) = 0`,
    ];
    expect(short(eventsOf(lines))).toEqual(['connect 6379 192.0.2.1', 'failed ECONNREFUSED connect 192.0.2.1']);
  });

  it('shows a connect that hangs', () => {
    expect(short(eventsOf([socket(1), connect(1, '192.0.2.1', '')], undefined, ''))).toEqual([
      'connect 6379 192.0.2.1',
    ]);
  });

  it('takes the addresses of one name for one connection', () => {
    const lines = [socket(1), connect(1, '::1', refused), socket(2), connect(2, '127.0.0.1')];
    expect(short(eventsOf(lines))).toEqual(['connect 6379 localhost', 'connected 127.0.0.1']);
  });

  it('gives an address its name, and reports a name only if no search domain has it', () => {
    const lines = [
      resolver,
      ...['gone.corp', 'gone', 'cache'].map((name) => dnsAnswer(name)),
      dnsAnswer('cache.corp', '192.0.2.7'),
      socket(1),
      connect(1, '192.0.2.7'),
    ];
    expect(short(eventsOf(lines))).toEqual([
      ...['connect 6379 cache', 'connected 192.0.2.7'],
      ...['connect gone', 'failed ENOTFOUND connect'],
    ]);
  });

  it('matches a reply that another thread reads before the write has returned', () => {
    const write = `11 write(${fd(1)}, "${hex(command('DEL', 'a'))}", 20 <unfinished ...>`;
    const lines = [...open, write, io('read', 1, '-NOPERM no\r\n'), '11 <... write resumed>) = 20'];
    const next = [io('write', 1, command('PING')), io('read', 1, '+PONG\r\n')];
    expect(short(eventsOf([...lines, ...next])).slice(2)).toEqual([
      'sent DEL',
      'refused NOPERM no DEL',
      'replied PING',
    ]);
  });

  it('reports no password of which strace printed only a part', () => {
    expect(short(eventsOf([...open, io('write', 1, command('AUTH', 'shop', 'long-secret'), 35)])).slice(2)).toEqual([
      'sent AUTH',
    ]);
  });

  it('leaves a process that has a hook to the hook, with its threads', () => {
    const hook = `10 connect(${fd(5)}, {sa_family=AF_UNIX, sun_path="${hex('/hook')}"}, 7) = 0`;
    const thread = '10 clone3({flags=CLONE_VM|CLONE_THREAD, exit_signal=0} => {parent_tid=[11]}, 88) = 11';
    expect(eventsOf([hook, thread, socket(1, 11), connect(1, '127.0.0.1', ') = 0', 6379, 11)])).toEqual([]);
  });

  const session = [
    ...[resolver, dnsAnswer('cache', '192.0.2.7'), socket(1), connect(1, '192.0.2.7')],
    ...[io('write', 1, command('HELLO', '3', 'AUTH', 'shop', 'pw')), io('read', 1, '%1\r\n+a\r\n*2\r\n:1\r\n_\r\n')],
    ...[
      io('write', 1, command('GET', 'private') + command('DEL', 'private')),
      io('read', 1, '$8\r\n-private\r\n-NO\r\n'),
    ],
    `10 openat(AT_FDCWD<${hex('/shop')}>, "${hex('.env')}", O_RDONLY) = 4<${hex('/shop/.env')}>`,
    `10 close(${fd(1)}) = 0`,
    '10 +++ exited with 0 +++',
  ];

  it('gives the same events however it arrives', () => {
    const random = seeded(1);
    const whole = eventsOf(session);
    expect(short(whole).slice(2)).toEqual([
      ...['sent HELLO', 'login pw shop', 'replied HELLO', 'replied GET', 'refused NO DEL'],
      ...['file /shop/.env', 'closed app'],
    ]);
    for (let run = 0; run < 100; run++)
      expect(eventsOf(session, (text) => text.match(new RegExp(`[^]{1,${1 + random(90)}}`, 'g')) ?? [])).toEqual(whole);
  });

  it('never takes a value for an error or a password, wherever reads end and strace cuts', () => {
    const random = seeded(2);
    const value = () => `-ERR private\r\n${command('AUTH', 'private')}`.repeat(random(4));
    for (let run = 0; run < 1000; run++) {
      const lines = [...open];
      const transfer = (name: string, text: string) => {
        for (let at = 0, size = 0; at < text.length; at += size) {
          size = 1 + random(200);
          lines.push(io(name, 1, text.slice(at, at + size), 100));
        }
      };
      for (let round = 0; round < 4; round++) {
        transfer('write', command('MGET', 'private', value().replaceAll('*', '')));
        transfer('read', command(value(), value()));
      }
      const events = eventsOf(lines);
      expect(JSON.stringify(events), `run ${run}`).not.toMatch(/private/i);
      expect(short(events)).toContain('replied MGET');
    }
  });

  it('gives only valid events when it is damaged', () => {
    const random = seeded(3);
    const pieces = [
      '',
      '"',
      '\\x2a',
      '\\xff',
      '\\xc0',
      '\\x2d',
      '<',
      '>',
      ' = ',
      '-1',
      '\n',
      '9999999999',
      '...',
      ', ',
    ];
    for (let run = 0; run < 3000; run++) {
      let text = session.join('\n');
      for (let left = 1 + random(6); left > 0; left--) {
        const at = random(text.length);
        text = text.slice(0, at) + pieces[random(pieces.length)] + text.slice(at + random(9));
      }
      expect(
        eventsOf([text]).filter((event) => !HookEvent.safeParse(event).success),
        `run ${run}`,
      ).toEqual([]);
    }
  });
});
