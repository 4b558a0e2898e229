import assert from 'node:assert/strict';
import { explanationText } from '../../src/cli/commands/explain/text.ts';
import { Explanation } from '../../src/diagnose/sources/error-text/contract.ts';
import { explainErrors } from '../../src/diagnose/sources/error-text/index.ts';
import { readErrors } from '../../src/redis/errors/read/index.ts';
import { errorTable } from '../../src/redis/errors/table/index.ts';
import type { FuzzTarget } from './target.ts';

const wrappers: readonly ((example: string) => string)[] = [
  (example) => `web-1  | 2026-01-02T03:04:05Z ${example}\nweb-1  |     at f (/app/a.js:1:2)\nweb-1  | Redis connected`,
  (example) => JSON.stringify({ time: 1767323045000, err: { message: example, address: '::1', port: 6379 } }),
  (example) => `Traceback (most recent call last):\n  File "a.py", line 1, in f\n    f()\n${example}`,
  (example) => `1:M 02 Jan 2026 03:04:05.000 # ${example}`,
];

export const errorTargets: readonly FuzzTarget[] = [
  {
    name: 'errors/explain',
    seeds: () =>
      errorTable.map(({ examples: [example] }, index) =>
        Buffer.from(wrappers[index % (wrappers.length + 1)]?.(example) ?? example),
      ),
    run(input) {
      const explanation = Explanation.parse(explainErrors(readErrors(input.toString())));
      // People paste the command into a shell, and the terminal obeys control characters.
      for (const { check } of explanation.errors) assert.match(check?.command ?? '', /^[\w ./:[\]'-]*$/);
      const terminal = { isTerminal: false, colour: false, unicode: true, width: 80 };
      assert.doesNotMatch(explanationText(explanation, true, terminal), /[\x00-\x09\x0b-\x1f\x7f-\x9f]/);
    },
  },
];
