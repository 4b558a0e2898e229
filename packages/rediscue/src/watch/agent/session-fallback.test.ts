import { expect, test } from 'vitest';
import { projectFolder, World } from '../../../../../testbed/index.ts';
import { withFallback } from './session-fallback.ts';

test('while the second process hangs, the agent reads rediscue.yaml itself, and reports its errors', async () => {
  await using world = new World();
  const session = withFallback({ ask: () => new Promise(() => undefined), close: () => undefined }, 10);
  const settings = (text: string) =>
    session.ask({ folder: projectFolder(world, { 'rediscue.yaml': text }), environment: {}, wants: 'settings' }, 1e6);
  expect(await settings('watch: { port: 7400 }\n')).toMatchObject({ settings: { watch: { port: 7400 } } });
  expect(await settings('watch: { port: many }\n')).toMatchObject({ refusal: { exit: 2 } });
});
