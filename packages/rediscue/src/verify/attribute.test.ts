import { expect, test } from 'vitest';
import { catalogue } from '../diagnose/judge/causes/catalogue.ts';
import { unrelated } from './attribute.ts';
import { checksFor } from './checks/index.ts';

const naming = (name: string): string[] =>
  checksFor({}).flatMap((check) => ((check.causes as readonly string[]).includes(name) ? check.name : []));

test('each cause belongs to exactly one check, or to none on purpose', () => {
  for (const code of Object.keys(catalogue)) {
    const family = `${code.slice(0, code.indexOf('/'))}/*`;
    // Who names the code itself has it. Otherwise, it goes with its family.
    const [name, owners] = naming(code).length > 0 ? [code, naming(code)] : [family, naming(family)];
    expect(owners, code).toHaveLength(unrelated.includes(name) ? 0 : 1);
  }
});
