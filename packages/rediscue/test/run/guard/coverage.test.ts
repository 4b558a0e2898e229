import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { tools } from '../../../src/cli/mcp/tools/index.ts';
import { commandNames, loadAll } from '../../../src/cli/registry.ts';
import { expectations, firstAid, onlyFiles } from '../../../src/run/guard/expected.ts';
import { operationKinds } from '../../../src/run/operations/index.ts';
import { guarded, guardedIn, harmless, others, ownFiles } from './changes.ts';

const read = (path: string): string => readFileSync(join(import.meta.dirname, '../../..', path), 'utf8');

test('every command, every route that is no GET, and every tool that changes something is listed once', () => {
  const { paths } = JSON.parse(read('../../docs/reference/openapi.json')) as { paths: Record<string, object> };
  const routes = Object.entries(paths).flatMap(([path, methods]) =>
    ['post', 'put', 'patch', 'delete'].flatMap((method) =>
      method in methods ? `${method.toUpperCase()} ${path}` : [],
    ),
  );
  const all = [...commandNames, ...routes, ...tools.flatMap(({ name, changes }) => (changes ? `tool ${name}` : []))];
  const listed = [...guarded, ...Object.keys(guardedIn), ...others, ...ownFiles, ...harmless];
  expect(listed.toSorted()).toEqual(all.toSorted());
});

test('no command that is listed as harmless asks for consent', async () => {
  const asking = (await loadAll()).flatMap(({ name, options }) => ('yes' in options ? name : []));
  expect(asking.filter((name) => harmless.includes(name))).toEqual([]);
});

test('the commands that the live test leaves out call the guard', () => {
  for (const { file, by } of Object.values(guardedIn)) expect(read(`src/${file}`), file).toContain(by);
});

test('the manual has a row for every command that changes something', () => {
  // The older names of `undo` share a sentence below the table.
  const rows =
    read('../../docs/safety.md')
      .match(/^\| `[^|]*|^.* are checked like `undo`/gm)
      ?.join('') ?? '';
  const commands = [...guarded, ...Object.keys(guardedIn)].filter((name) => commandNames.includes(name));
  expect(commands.filter((name) => !rows.includes(`\`${name}`))).toEqual([]);
});

test('the guard makes exceptions only for kinds of steps that exist', () => {
  const kinds = operationKinds.map(({ kind }) => kind);
  expect([...Object.keys(expectations), ...firstAid, ...onlyFiles].filter((kind) => !kinds.includes(kind))).toEqual([]);
});
