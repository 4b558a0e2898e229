import assert from 'node:assert/strict';
import type { Scenario } from './scenario.ts';
import { Stack } from './stack.ts';

/** A running stack of the oldest version is rendered again, and upgraded by this command. */
export const upgradeBy =
  (format: 'kubernetes' | 'helm', command: string): Scenario =>
  async (context) => {
    const stack = await Stack.create(context, format);
    await stack.follow(await stack.renderWithOldest());
    const identities = () =>
      stack.kubectl(
        ...['get', 'services,secrets,pvc', '--selector', 'owner!=helm', '--no-headers'],
        ...['--output', 'custom-columns=:.kind,:.metadata.name,:.metadata.uid,:.data'],
      );
    const before = (await identities()).split(/\s*\n/).map((line) => line.replaceAll(/ +/g, ' '));
    const writer = await stack.writer();
    await stack.render();
    await stack.follow([command]);
    context.report(`The upgrade: writes stopped for at most ${await writer.longestGapMs()} ms.`);
    const after = (await identities()).replaceAll(/ +/g, ' ');
    for (const line of before) assert.ok(after.includes(line), `${line.split(' ', 2).join(' ')} has changed`);

    await stack.kubectl('delete', 'pod', await stack.primary());
    await stack.settled();
    context.report(`A deletion after it: writes stopped for ${await writer.longestGapMs()} ms.`);
    await stack.assertNothingLost();
  };
