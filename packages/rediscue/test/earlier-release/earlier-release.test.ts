// Version 0.1.0 wrote these files: `diagnose --save-facts` on servers that were broken, and `audit --write-baseline` in
// `projects/`; in `keyed-baselines/`, it had begun to write keys. Those of `platform` also name causes that are gone.
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { audit } from '../../src/diagnose/audit.ts';
import { readBaseline, writeBaseline } from '../../src/diagnose/report/accepted/baseline.ts';
import { readFacts } from '../../src/diagnose/sources/saved-facts.ts';
import { verdictOn } from '../../src/diagnose/verdict.ts';
import codes from './codes.json' with { type: 'json' };

const here = import.meta.dirname;
const namesIn = (folder: string) => readdirSync(join(here, folder)).map((file) => file.replace('.json', ''));

describe('saved facts give the same codes', () => {
  test.each(namesIn('facts'))('%s', async (name) => {
    const { status, rootCauses, findings } = verdictOn(await readFacts(join(here, 'facts', `${name}.json`)), 0);
    const roots = rootCauses.map(({ code }) => code);
    const others = findings.map(({ code }) => code).filter((code) => !roots.includes(code));
    expect({ status, rootCauses: roots, others: others.toSorted() }).toEqual(codes[name as keyof typeof codes]);
  });
});

describe('a baseline accepts what it accepted', () => {
  let folder = '';
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'rediscue-baseline-'));
  });
  afterEach(() => rmSync(folder, { recursive: true, force: true }));

  const openFindings = async (baseline: string) => {
    const { findings } = (await audit(folder, {})).report;
    const accepted = (await readBaseline(baseline))(findings);
    return { findings, open: findings.filter(({ key }) => !accepted.has(key)) };
  };

  test.each(['baselines', 'keyed-baselines'].flatMap((kind) => namesIn('projects').map((name) => ({ kind, name }))))(
    '$kind/$name',
    async ({ kind, name }) => {
      cpSync(join(here, 'projects', name), folder, { recursive: true });
      const baseline = join(here, kind, `${name}.json`);
      const { findings, open } = await openFindings(baseline);
      expect(findings.length).toBeGreaterThan(2);
      expect(open).toEqual([]);

      for (const file of readdirSync(folder, { recursive: true, encoding: 'utf8' }))
        if (/\.\w+$/.test(file) && !file.endsWith('.github')) {
          const path = join(folder, file);
          writeFileSync(path, `\n\n${readFileSync(path, 'utf8')}`);
        }
      expect((await openFindings(baseline)).open, 'after lines moved').toEqual([]);

      const own = join(folder, 'baseline.json');
      await writeBaseline(own, (await audit(folder, {})).report);
      expect((await openFindings(own)).open, 'of a new baseline').toEqual([]);
    },
  );
});
