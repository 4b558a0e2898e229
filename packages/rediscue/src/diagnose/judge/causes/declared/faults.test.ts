import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseFacts } from '../../../../facts/index.ts';
import { detectAll } from '../../findings.ts';
import { projectView } from '../../view.ts';
import { causes } from '../generated/index.ts';

/** One bundle for each code that readers judged themselves, as `--save-facts` wrote them then. */
const saved = readFileSync(new URL('saved-facts.fixture.jsonl', import.meta.url), 'utf8')
  .trimEnd()
  .split('\n')
  .map((line) => JSON.parse(line) as { code: string; facts: unknown });

test.each(saved)('facts that an earlier release saved still show $code, once', ({ code, facts }) => {
  const read = parseFacts(facts);
  const { findings } = detectAll(read, projectView(read), causes);
  const found = findings.filter(({ cause }) => cause.code === code);
  expect(found.map(({ found: { summary } }) => summary)).toHaveLength(1);
  expect(found[0]?.evidence).not.toEqual([]);
});
