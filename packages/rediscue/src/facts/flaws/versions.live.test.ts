import { spawnSync } from 'node:child_process';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { compareVersions } from './versions.ts';

const hasDpkg = spawnSync('dpkg', ['--version']).status === 0;
const version = fc.stringMatching(/^([56]:)?7\.[01]{1,2}(\+dfsg1)?(-[12](~|\+|\.|deb|u|Z|0|9|10){0,4})?$/);

test.skipIf(!hasDpkg)('versions are in the order of dpkg', async () => {
  await fc.assert(
    fc.asyncProperty(version, version, async (one, other) => {
      const relation = ['lt', 'eq', 'gt'][Math.sign(compareVersions(one, other)) + 1] ?? '';
      expect(spawnSync('dpkg', ['--compare-versions', one, relation, other]).status).toBe(0);
    }),
    { numRuns: 300, seed: 1 },
  );
});
