import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseFacts } from '../../../../facts/index.ts';
import { detectAll } from '../../findings.ts';
import { projectView } from '../../view.ts';
import { catalogue } from '../catalogue.ts';
import { causes } from '../generated/index.ts';

/** One bundle for each code that readers judged themselves, as `--save-facts` wrote them then. */
const saved = readFileSync(new URL('saved-facts.fixture.jsonl', import.meta.url), 'utf8')
  .trimEnd()
  .split('\n')
  .map((line) => JSON.parse(line) as { code: string; facts: unknown });

const isKnown = ({ code }: { code: string }): boolean => code in catalogue;

test.each(saved.filter(isKnown))('facts that an earlier release saved still show $code, once', ({ code, facts }) => {
  const read = parseFacts(facts);
  const { findings } = detectAll(read, projectView(read), causes);
  const found = findings.filter(({ cause }) => cause.code === code);
  expect(found.map(({ found: { summary } }) => summary)).toHaveLength(1);
  expect(found[0]?.evidence).not.toEqual([]);
});

test.each(saved.filter((each) => !isKnown(each)))('facts with $code, which is gone, still open', ({ code, facts }) => {
  const read = parseFacts(facts);
  const { findings } = detectAll(read, projectView(read), causes);
  expect(read.facts).not.toEqual([]);
  expect(findings.map(({ cause }) => cause.code)).not.toContain(code);
});
