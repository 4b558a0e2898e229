import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { World } from '../../../../../../testbed/index.ts';
import type { Attempt } from '../../judge/causes/app/watched/attempts.ts';
import { readUnset } from '../../judge/causes/app/watched/variables.ts';
import type { ProjectView } from '../../judge/causes/view.ts';
import { unseenOfApp } from '../../judge/not-checked/watched-app.ts';
import { hookVariablesInFiles } from './env-files.ts';
import { appFolder, lines, observed } from './observe.fixture.ts';
import { reasonToStop, usualTimes } from './when-to-stop.ts';

const read = 'process.env.REDIS_URL;';

test('an app under Turborepo is seen, and the variable that it lost is named', async () => {
  await using world = new World();
  const folder = appFolder(world, {
    'vendor/bin/turbo': lines('#!/bin/sh', 'exec env -i PATH="$PATH" NODE_OPTIONS="$NODE_OPTIONS" node app.js'),
    'turbo.json': '{}',
    'app.js': `${read} process.env.REDIS_HOST;`,
  });
  chmodSync(join(folder, 'vendor/bin/turbo'), 0o755);
  const { fact } = await observed(folder, { command: ['turbo', 'dev'], environment: { REDIS_URL: 'redis://cache' } });
  expect(fact.droppedByTurbo).toEqual({ file: 'turbo.json', names: ['REDIS_URL'] });
  const lost = readUnset({ observed: fact } as Attempt, undefined);
  expect(lost?.sentence).toBe("app.js:1 reads REDIS_URL, but Turborepo doesn't pass it on.");
});

test('a process that keeps NODE_OPTIONS still starts after the run', async () => {
  await using world = new World();
  const folder = appFolder(world, { 'app.js': 'process.stdout.write(process.env.NODE_OPTIONS);' });
  const command = ['env', '-i', `NODE_OPTIONS=${(await observed(folder)).output}`, process.execPath, '-p', '42'];
  expect((await observed(folder, { command })).output).toBe('42\n');
});

test.each([
  ['node', 'NODE_OPTIONS=--no-deprecation node -p process.noDeprecation', 'true\n'],
  ['python', 'PYTHONPATH=src python3 -m shop', 'shop\n'],
])('a script that replaces the variable keeps the hook of %s', async (language, script, expected) => {
  await using world = new World();
  const folder = appFolder(world, { 'src/shop.py': 'print("shop")' });
  const { fact, output } = await observed(folder, { command: ['sh', '-c', script] });
  expect([output, fact.run.seenBy]).toEqual([expected, expect.arrayContaining([language])]);
});

test.each([
  ['run:\n\tnode --env-file=.env app.js', 'NODE_OPTIONS'],
  ['export PYTHONPATH ?= src\nrun:\n\tpython3 -m shop', 'PYTHONPATH'],
])('no hook hides what this Makefile sets: %j', async (Makefile, name) => {
  await using world = new World();
  const folder = appFolder(world, { Makefile, '.env': 'NODE_OPTIONS=--require=./setup.js' });
  expect(hookVariablesInFiles({ command: ['make', 'run'], environment: {} }, folder).unset).toEqual([name]);
});

/** The first line comes from line 3 of the source. */
const mapTo = (source: string) => ({ version: 3, sources: [source], names: [], mappings: 'AAEA' });
const inline = (map: object) => `//# sourceMappingURL=data:application/json;base64,${btoa(JSON.stringify(map))}`;
const map = mapTo('../lib/cache.ts');
const evaluated = lines(read, inline(map), '//# sourceURL=webpack-internal:///(rsc)/./lib/cache.ts');
const source = [{ file: 'lib/cache.ts', line: 3 }];

test.each([
  ['a map beside it', lines(read, '//# sourceMappingURL=%5Bmain%5D.map'), source],
  ['sections', lines('', read, inline({ sections: [{ offset: { line: 1, column: 0 }, map }] })), source],
  ["webpack's names", lines(read, inline(mapTo('webpack://shop/./lib/cache.ts'))), source],
  ["webpack's eval", `eval(${JSON.stringify(evaluated)});`, source],
  ['a line that its map lacks', lines('', read, inline(map)), []],
  ['a missing map', lines(read, '//# sourceMappingURL=gone.map'), []],
  ['no map', read, []],
])('a generated file with %s is no place', async (_, code, frames) => {
  await using world = new World();
  const files = { '.next/main.js': code, '.next/[main].map': JSON.stringify(map), 'lib/cache.ts': '' };
  const { fact } = await observed(appFolder(world, files), { command: ['node', '.next/main.js'] });
  expect(fact.variables.find(({ name }) => name === 'REDIS_URL')?.at.frames).toEqual(frames);
});

test("the app's port is announced, and not one that it keeps to itself", async () => {
  await using world = new World();
  const app = lines(
    "const listen = (then) => require('http').createServer().listen(0, '127.0.0.1', then);",
    "listen(() => listen(function () { console.log('http://localhost:' + this.address().port); }));",
  );
  const stop = new AbortController();
  const request = { signal: stop.signal, onPort: () => stop.abort() };
  const { fact, output } = await observed(appFolder(world, { 'app.js': app }), request);
  expect([output, fact.run.endedBy]).toEqual([`http://localhost:${fact.run.port}\n`, 'user']);
});

test.each([
  [{ workingSinceMs: 1000, openedAtMs: 2000 }, 17_000, 'works'],
  [{ openedAtMs: 20_000 }, 50_000, 'time'],
  [{ busyAtMs: 40_000 }, 46_000, 'time'],
  [{ busyAtMs: 119_000 }, 120_000, 'time'],
  [{ busyAtMs: 40_000, failingSinceMs: 40_000 }, 43_000, 'fails'],
])('with %j, the app is stopped after %i ms', (given, atMs, reason) => {
  const none = { failingSinceMs: null, workingSinceMs: null, isWaiting: false, openedAtMs: null, busyAtMs: null };
  const state = { ...none, ...given };
  expect([atMs - 1, atMs].map((nowMs) => reasonToStop(state, nowMs, usualTimes, state))).toEqual([null, reason]);
});

test.each([
  ["throw new Error('listen EADDRINUSE');", 'it exited because its port is already in use'],
  ["console.error('Running via Spring preloader in process 7');", 'DISABLE_SPRING=1'],
])('says why nothing was seen of %s', async (app, why) => {
  await using world = new World();
  const { fact } = await observed(appFolder(world, { 'app.js': app }));
  const project = { machine: new Map([['observed', fact]]), targets: [], unused: [] } as unknown as ProjectView;
  expect(unseenOfApp(project, true)[0]?.why).toContain(why);
});

test('a command that sets the variable with env keeps the hook', async () => {
  await using world = new World();
  const command = ['env', 'NODE_OPTIONS=--no-deprecation', 'node', 'app.js'];
  expect((await observed(appFolder(world, { 'app.js': '' }), { command })).fact.run.seenBy).toContain('node');
});
