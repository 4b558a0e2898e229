import { expect, test } from 'vitest';
import { topCommands } from './group.ts';
import { loadAll } from './registry.ts';
import { commandsByPurpose, mainCommands, startScreen } from './start-screen.ts';

test('the start screen has every command once, and fits on a small terminal', async () => {
  const names = topCommands(await loadAll()).map(({ name }) => name);
  expect([...Object.keys(mainCommands), ...Object.values(commandsByPurpose).flat(), 'help'].sort()).toEqual(
    names.sort(),
  );
  const lines = startScreen({ width: 80 }).split('\n');
  expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(80);
  expect(lines.length).toBeLessThan(24);
});
