import { spawnSync } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runExplain } from '../src/cli/commands/explain/run.ts';
import type { PartTable } from '../src/common/parts/load-part.ts';
import { causes } from '../src/diagnose/judge/causes/generated/index.ts';

const loader = join(import.meta.dirname, '../dist/load-part.cjs');
const { table } = createRequire(import.meta.url)(loader) as { table: PartTable };
const code = readFileSync(join(loader, '../parts.js'), 'latin1');

/** All the code that is loaded when a file is imported. */
function codeOf(part: string): string {
  const ranges = table.parts[part]?.split(' ').map((range) => range.split('-').map(Number));
  if (ranges === undefined) throw new Error(`${part} is no longer a part`);
  return ranges.map(([first = 0, last = 0]) => code.slice(table.offsets[first], table.offsets[last + 1])).join('');
}

function printedBy(script: string): string {
  const { stdout, stderr } = spawnSync(process.execPath, ['--input-type=module', '-', loader], {
    input: `const { loadPart } = (await import(process.argv[2])).default;\n${script}`,
    encoding: 'utf8',
    maxBuffer: 2 ** 26,
  });
  expect(stderr).toBe('');
  return stdout;
}

test('the code is ASCII, which takes half the memory', () => {
  expect(code).not.toMatch(/[\x80-\xff]/);
});

test.each(['cli/main.ts', 'cli/session.ts'])('%s has nothing in it that only one command needs', (part) => {
  expect(codeOf(part).length / 1024).toBeLessThan(200);
});

test('a diagnosis does not load zod, which takes longer than the rest of its code', () => {
  expect(codeOf('config/read.ts')).toContain('$ZodObject');
  const parts = [
    'cli/main.ts',
    'cli/commands/diagnose/run.ts',
    'diagnose/sources/probes/machine.ts',
    'diagnose/verdict.ts',
  ];
  expect(parts.filter((part) => codeOf(part).includes('$ZodObject'))).toEqual([]);
});

test('a diagnosis of a project without a stack does not load the reader of snapshots', () => {
  expect(codeOf('run/diagnose/own-stack.ts')).toContain('walkSnapshot');
  expect(codeOf('cli/commands/diagnose/run.ts')).not.toContain('walkSnapshot');
});

test('every part that is imported can be loaded', () => {
  const programs = globSync(join(loader, '../*.mjs')).map((file) => readFileSync(file, 'utf8'));
  const parts = Object.keys(table.parts).filter((part) => !programs.some((text) => text.includes(`'${part}'`)));
  expect(parts.length).toBeGreaterThan(100);
  expect(printedBy(`for (const part of ${JSON.stringify(parts)}) await loadPart(part); console.log('all');`)).toBe(
    'all\n',
  );
});

test('`import()` of a built-in module gives its exports by name', () => {
  const script = `const http = await loadPart('builtin:node:http');
    console.log(typeof http.request, typeof http.default.request);`;
  expect(printedBy(script)).toBe('function function\n');
});

test('`explain` shows the same examples as it does from the sources', async () => {
  const world = { stdout: { isTerminal: false, colour: false, unicode: true, width: 120 } };
  const calls = causes.map(({ code }) => ({ arguments: [code], options: { verbose: true } }));
  const script = `const { runExplain } = await loadPart('cli/commands/explain/run.ts');
    const pages = ${JSON.stringify(calls)}.map((call) => runExplain(call, ${JSON.stringify(world)}));
    console.log(JSON.stringify(await Promise.all(pages)));`;
  const pages = await Promise.all(calls.map((call) => runExplain(call as never, world as never)));
  expect(JSON.parse(printedBy(script))).toEqual(pages);
});
