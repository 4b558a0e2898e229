import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import type { StackSettings } from '../../config/schema/index.ts';
import { renderChange } from './changes.ts';
import { deploymentOf } from './deployment-of.ts';
import type { Format } from './format.ts';
import { formats } from './formats.ts';

/** An output folder in memory. */
function folderOf(name: string, settings: StackSettings = {}) {
  const format = formats.find((each) => each.name === name) as Format;
  const files = new Map<string, string>();
  const render = (wanted = settings, isStopped = false) => {
    const rendered = renderChange(format, deploymentOf(wanted), (path) => files.get(path) ?? null, { isStopped });
    for (const { path, text, secret, renewed } of rendered.files)
      if (!secret || renewed || !files.has(path)) files.set(path, text);
    return rendered;
  };
  const retire = (user: string) => {
    files.set(`secrets/${user}.previous`, files.get(`secrets/${user}`) as string);
    files.delete(`secrets/${user}`);
  };
  render();
  return { files, render, retire };
}

describe.each(['compose', 'systemd', 'kubernetes', 'helm'])('%s', (name) => {
  test.each<[string, StackSettings, StackSettings]>([
    ['stack.tls', {}, { tls: true }],
    ['stack.tls', { tls: true, topology: 'cluster' }, { topology: 'cluster' }],
    ['stack.topology', {}, { topology: 'cluster' }],
    ['stack.topology', {}, { topology: 'standalone' }],
    ['stack.topology', { topology: 'standalone' }, { topology: 'cluster' }],
    ['stack.primaries', { topology: 'cluster' }, { topology: 'cluster', primaries: 4 }],
    ['stack.replicas', { topology: 'cluster', replicas: 2 }, { topology: 'cluster', replicas: 1 }],
    ['stack.replicas', {}, { replicas: 1 }],
  ])('%s from %j to %j needs a stop', (setting, before, after) => {
    const { render } = folderOf(name, before);
    expect(() => render(after)).toThrow(setting);
    expect(render(after, true).next[0]).toMatch(/ (down|stop|delete statefulset) /);
    expect(() => render(after)).not.toThrow();
  });

  test.each<[StackSettings, StackSettings]>([
    [{ tls: true }, { tls: true, quorum: 3, deploy: { monitoring: true } }],
    [{ replicas: 4, sentinels: 5 }, {}],
    [{ replicas: 1 }, { replicas: 3 }],
    [{ topology: 'standalone' }, {}],
    [{ topology: 'standalone' }, { topology: 'standalone', tls: true }],
    [
      { topology: 'cluster', primaries: 4 },
      { topology: 'cluster', primaries: 4, replicas: 2 },
    ],
  ])('%j to %j needs none', (before, after) => {
    expect(folderOf(name, before).render(after).next.join()).not.toMatch(/ (down|stop|delete) /);
  });

  test('a fresh clone only gets new passwords with --stopped', () => {
    const { files, render } = folderOf(name, { topology: 'standalone' });
    for (const path of files.keys()) if (path.startsWith('secrets/')) files.delete(path);
    const cloned = new Map(files);
    expect(() => render({ topology: 'cluster' })).toThrow('fresh clone');
    if (name === 'systemd') expect(() => render()).toThrow('fresh clone');
    else expect(render().byHand.join()).toContain('fresh clone');
    files.delete('secrets/.gitignore');
    expect(files).toEqual(cloned);
    expect(render(undefined, true).byHand.join()).toContain('old password stops working');
    expect(files.has('secrets/app')).toBe(true);
    expect(render().byHand.join()).not.toContain('fresh clone');
  });

  test('a password that the servers use themselves only changes while they accept the old one', () => {
    const { files, render } = folderOf(name);
    const old = files.get('secrets/replication') as string;
    files.set('secrets/replication', 'another');
    expect(() => render()).toThrow('secrets/replication has changed');
    files.set('secrets/replication.previous', 'wrong');
    expect(() => render()).toThrow('secrets/replication has changed');
    files.set('secrets/replication.previous', `${old}\n`);
    const { byHand, files: rendered } = render();
    expect(byHand.join()).toContain('delete secrets/replication.previous');
    // With Helm, the Secret is created from the whole folder.
    if (name !== 'helm')
      expect(rendered.some(({ text, secret }) => !secret && text.includes('secrets/replication.previous'))).toBe(true);
  });

  test("the app's password can be revoked at once, with a warning", () => {
    const { files, render } = folderOf(name);
    files.delete('secrets/app');
    expect(render().byHand.join()).toContain('old password stops working');
    expect(render().byHand.join()).not.toContain('old password');
  });
});

test.each([
  ['kubernetes', 'base/servers.yaml'],
  ['helm', 'chart/templates/servers.yaml'],
])('%s: each change of passwords renames the Secret, and a fresh clone does not', (name, path) => {
  const { files, render, retire } = folderOf(name);
  const secret = () => render() && /-(passwords[-\d]*)/.exec(files.get(path) ?? '')?.[1];
  expect(secret()).toBe('passwords');
  files.delete('secrets/.checksums');
  expect(secret()).toBe('passwords');
  files.delete('secrets/.checksums');
  retire('admin');
  expect([secret(), secret()]).toEqual(['passwords-2', 'passwords-2']);
  files.delete('secrets/admin.previous');
  expect(secret()).toBe('passwords-3');
  for (const each of files.keys()) if (each.startsWith('secrets/')) files.delete(each);
  expect(secret()).toBe('passwords-3');
});

test('compose: a container never gets the address of one that may still run', () => {
  const { files, render } = folderOf('compose');
  const hosts = (replicas: number) =>
    render({ replicas }) &&
    files
      .get('compose.yaml')
      ?.match(/(?<=- redis-[\w-]+:10\.\d+\.\d+\.)\d+/g)
      ?.join(' ');
  expect([3, 3, 2].map(hosts)).toEqual(['10 11 12 16 13 14 15', '10 11 12 16 13 14 15', '10 11 12 13 14 15']);
});

test('systemd: the earlier stack is found when its first machine is replaced', () => {
  const { render } = folderOf('systemd', { tls: true, deploy: { hosts: ['a', 'b', 'c'] } });
  expect(() => render({ topology: 'cluster', tls: true, deploy: { hosts: ['d', 'b', 'c'] } })).toThrow('topology');
});

test('compose: a stack that may be running is changed by restart.sh, and any other starts with `up`', () => {
  const { render } = folderOf('compose');
  const up = expect.stringContaining(' up -d ');
  expect(render({ deploy: { proxy: true } }).next).toEqual(['sh deploy/compose/restart.sh']);
  expect(render({ tls: true }, true).next).toEqual([expect.stringContaining(' down '), up]);
  const clone = folderOf('compose', { topology: 'standalone' });
  for (const path of clone.files.keys()) if (path.startsWith('secrets/')) clone.files.delete(path);
  expect(clone.render(undefined, true).next).toEqual([up]);
});

test("compose: Grafana doesn't take the port of the app", () => {
  const { files } = folderOf('compose', { deploy: { monitoring: true, app: { runsOn: 'compose', port: 3000 } } });
  expect(files.get('compose.yaml')).toContain('127.0.0.1:3001:3000');
});

test('systemd: a machine keeps its place in the list, because that names its data folders', () => {
  const on = (names: string): StackSettings => ({ topology: 'cluster', tls: true, deploy: { hosts: [...names] } });
  const change = (names: string) => () => folderOf('systemd', on('abcd')).render(on(names));
  for (const names of ['bcda', 'eabcd', 'acd']) expect(change(names)).toThrow('stack.deploy.hosts');
  for (const names of ['abcd', 'abcde', 'ebcd', 'abc', 'adc']) expect(change(names)).not.toThrow();
});

describe.each(['compose', 'systemd', 'kubernetes', 'helm'])('%s with the proxy', (name) => {
  const withProxy = { deploy: { proxy: true } };

  test('it is added and removed without a stop, and keeps all passwords', () => {
    const { files, render } = folderOf(name);
    const app = files.get('secrets/app');
    for (const [settings, said] of [
      [withProxy, 'The proxy is new'],
      [{}, 'The proxy is removed'],
      [withProxy, 'The proxy is new'],
    ] as const) {
      const { next, byHand } = render(settings);
      expect(next.join()).not.toMatch(/ (down|stop|delete) /);
      expect(byHand.join()).toContain(said);
      expect(byHand.join()).not.toContain('Connect your app');
      expect(render(settings).byHand.join()).not.toContain(said);
    }
    expect(files.get('secrets/app')).toBe(app);
  });

  test.each(['standalone', 'cluster'] as const)('a stack that became a %s one loses it once', (topology) => {
    const { files, render } = folderOf(name, withProxy);
    expect(render({ topology }, true).byHand.join()).toMatch(/The proxy is removed[^,]+,[^,]+ to the servers\./);
    const before = new Map(files);
    expect(render({ topology }).byHand.join()).not.toContain('The proxy is removed');
    expect(files).toEqual(before);
  });

  test('a fresh clone cannot add it, because its password would be missing', () => {
    const { files, render } = folderOf(name);
    for (const path of files.keys()) if (path.startsWith('secrets/')) files.delete(path);
    expect(() => render(withProxy)).toThrow('fresh clone');
  });

  test('its password only changes while the Sentinels accept the old one', () => {
    const { files, render } = folderOf(name, withProxy);
    files.delete('secrets/proxy');
    expect(() => render()).toThrow('secrets/proxy has changed');
  });
});

test('kubernetes: the proxy renames the immutable Secret, because that gets one more password', () => {
  const { files, render } = folderOf('kubernetes');
  for (const _ of [1, 2]) {
    render({ deploy: { proxy: true } });
    for (const file of ['servers', 'sentinels', 'proxy'])
      expect(files.get(`base/${file}.yaml`)).toContain('redis-passwords-2\n');
  }
});

test('helm: the chart of a removed proxy installs none', () => {
  const { files, render } = folderOf('helm', { deploy: { proxy: true } });
  render({});
  expect(files.get('chart/templates/proxy.yaml')).toBe('');
});

test("compose: the proxy changes no server's service, and gets no key and no password but its own", () => {
  const servicesOf = (proxy: boolean) =>
    parse(folderOf('compose', { tls: true, deploy: { proxy } }).files.get('compose.yaml') ?? '').services;
  const [before, after] = [servicesOf(false), servicesOf(true)];
  for (const name of ['redis-1', 'redis-2', 'redis-3']) expect(after[name]).toEqual(before[name]);
  expect(after['redis-proxy'].secrets).toEqual(['proxy']);
  expect(after['redis-proxy'].volumes.join()).not.toContain('tls.key');
});
