import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runbooks } from '../../src/run/runbooks/index.ts';
import { guarded, guardedIn } from '../run/guard/changes.ts';
import { nameOf } from './scene.ts';
import { scenes } from './scenes/index.ts';
import { notRun } from './scenes/not-run.ts';

test('every runbook, and every command that changes a server, has a scene or a reason to have none', () => {
  const changes = [...runbooks.map(({ name }) => `run ${name}`), ...guarded, ...Object.keys(guardedIn)];
  // The seed adds the last three to any scene.
  const lines = [...scenes.flatMap(({ command, undo }) => [command, undo ?? '']), 'undo', 'run resume'];
  const without = changes.filter((change) => !lines.some((line) => `${line} `.startsWith(`${change} `)));
  expect(without.toSorted()).toEqual(Object.keys(notRun).toSorted());
});

test('no two scenes have the same name', () => {
  expect(new Set(scenes.map(nameOf)).size).toBe(scenes.length);
});

test('the checker imports nothing of the product', () => {
  const files = globSync('**/*.ts', { cwd: import.meta.dirname }).filter((file) => !file.endsWith('.test.ts'));
  const importing = files.filter((file) => readFileSync(join(import.meta.dirname, file), 'utf8').includes('/src/'));
  expect(importing).toEqual([]);
});
