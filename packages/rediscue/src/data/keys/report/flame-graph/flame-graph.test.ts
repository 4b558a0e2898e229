import { createHash } from 'node:crypto';
import { expect, it } from 'vitest';
import { keyNamed } from '../../keys.fixture.ts';
import { Keyspace } from '../../keyspace.ts';
import { toReport } from '../to-report.ts';
import { toFlameGraph } from './index.ts';

function pageOf(names: readonly (string | Buffer)[], source = 'redis://cache.internal'): string {
  const keyspace = new Keyspace(0);
  for (const [index, name] of names.entries())
    keyspace.add(keyNamed(name, { memoryBytes: 2 ** 21, expiresAt: index % 2 === 0 ? null : 5000 }));
  return toFlameGraph(
    toReport({
      source: { kind: 'server', name: source, servers: [] },
      keyspace,
      total: null,
      durationMs: 1,
      notChecked: [],
    }),
  );
}

it('shows names as text, whatever they hold', () => {
  const bad = [
    '<img src=x onerror=alert(1)>',
    '"><script>alert(1)</script>',
    "' onclick='alert(1)",
    '</title>',
    '&lt;b',
  ];
  const page = pageOf([...bad, Buffer.from('tmp:\x00\xff<i>', 'latin1')], '<u>dump</u>.rdb');
  // Only the page's own elements are left.
  const elements = new Set([...page.matchAll(/<([a-z]\w*)/gi)].map(([, name]) => name));
  for (const name of ['img', 'u']) expect(elements).not.toContain(name);
  expect(page.match(/<script/g)).toHaveLength(1);
  expect(page.match(/<\/title>/g)).toHaveLength(1);
  expect(page.replace(/"[^"]*"/g, '').match(/<[^>]* on\w+=/g)).toBeNull();
  expect(page).toContain('&#38;lt;b');
});

it('has sizes, a colour for keys that never expire, and nothing from elsewhere', () => {
  const page = pageOf(['cache:all', 'session:1']);
  expect(page).toMatch(
    /<div class="box never" [^>]*><button title="cache:all: 2\.0 MiB \(50 %\), 1 key, never expires/,
  );
  expect(page).toMatch(
    /<div class="box expires" [^>]*><button title="session:\*: [^>]*><b>session:\*<\/b> <span>2\.0 MiB/,
  );
  expect(page).toContain('rediscue keys expire cache:all --in 1d --dry-run');
  expect(page).not.toMatch(/(src|href)="(?!data:)|url\(|@import/);
  // The browser runs this script alone.
  const [, script = ''] = /<script>([\s\S]*)<\/script>/.exec(page) ?? [];
  expect(page).toContain(`script-src 'sha256-${createHash('sha256').update(script).digest('base64')}'`);
});

it('has a page for no keys, too', () => expect(pageOf([])).toContain('0 keys use 0 B'));

it('says what was not checked, and takes an expiry beyond the last date', () => {
  const keyspace = new Keyspace(0);
  keyspace.add(keyNamed('lock', { expiresAt: Number.MAX_SAFE_INTEGER }));
  const notChecked = [{ what: '<a>.rdb', why: 'the file ends here' }];
  const report = toReport({
    source: { kind: 'snapshot', name: '', servers: [] },
    keyspace,
    total: null,
    durationMs: 1,
    notChecked,
  });
  expect(report.biggest[0]?.expiresAt).toMatch(/^9999-/);
  expect(toFlameGraph(report)).toContain('Not checked: &#60;a&#62;.rdb: the file ends here');
});
