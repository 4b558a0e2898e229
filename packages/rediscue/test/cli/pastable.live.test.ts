import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { explanationText, rowText } from '../../src/cli/commands/explain/text.ts';
import { commandHelp } from '../../src/cli/help.ts';
import { loadAll } from '../../src/cli/registry.ts';
import { isRecorded } from '../../src/diagnose/judge/causes/example.ts';
import { exampleFacts } from '../../src/diagnose/judge/causes/example-facts.ts';
import { examplesOf } from '../../src/diagnose/judge/causes/generated/examples.ts';
import { causes } from '../../src/diagnose/judge/causes/generated/index.ts';
import { judge } from '../../src/diagnose/judge/index.ts';
import { toReport } from '../../src/diagnose/report/build/index.ts';
import { renderText } from '../../src/diagnose/report/text.ts';
import { explainErrors } from '../../src/diagnose/sources/error-text/index.ts';
import { filesOf } from '../../src/diagnose/sources/files/files.fixture.ts';
import { factsOfFiles } from '../../src/diagnose/targets/project/model.ts';
import { readErrors } from '../../src/redis/errors/read/index.ts';
import { errorTable } from '../../src/redis/errors/table/index.ts';
import { commandLines, unpastable } from './unpastable.ts';

/** So wide that no sentence goes on in a line that begins with the name of a program. */
const terminal = { isTerminal: true, colour: false, unicode: true, width: 10_000 };
const lacksSudo =
  /(?:^|[&|] )(?:systemctl (?!status|show|cat|--user)|sysctl|chown|install|swapo|useradd|runuser|iptables|(?:cp|mv|sed|mkdir|tee|chmod|du|redis-check-\w+) [^&|]*(?<= )\/(?:etc|var\/lib)\/)|> \/(?:etc|sys|proc|var)\//;

const textsOf = (pattern: string): string[] =>
  globSync(join(import.meta.dirname, pattern))
    .filter((file) => !/\.(test|fixture)\.ts$/.test(file))
    .map((file) => readFileSync(file, 'utf8'));

function expectPastable(lines: string[], atLeast: number): void {
  expect(lines.length).toBeGreaterThan(atLeast);
  expect(unpastable(lines)).toEqual([]);
  expect(lines.filter((line) => lacksSudo.test(line))).toEqual([]);
}

test.each([
  '    rediscue diagnose --fix     changes this file',
  '    rediscue diagnose --fix # changes this file',
  '    Run this as root\n    systemctl start redis',
  "    redis-cli GET it's",
  '    docker start cache &&',
])('it notices %j', (screen) => {
  expect(unpastable(commandLines(screen))).toHaveLength(1);
});

test('the commands for all examples of all causes can be pasted', async () => {
  const lines: string[] = [];
  for (const example of causes.flatMap((cause) => examplesOf(cause).bad)) {
    const found = isRecorded(example) ? exampleFacts(example.facts) : await factsOfFiles(filesOf(example.files));
    if (found.platform === 'win32') continue;
    const facts = { ...found, usesSudo: true };
    const report = toReport(judge(facts, causes), facts, 1);
    for (const { commands, verify, verifyIsObservation } of report.rootCauses.flatMap(({ remedies }) => remedies))
      lines.push(...commands, ...(verifyIsObservation ? [] : [verify]));
    // At the margin of a report are its sentences, which may be about a program.
    for (const verbose of [false, true])
      lines.push(...commandLines(renderText(report, { ...terminal, verbose }).replace(/^ {2}/gm, '')));
  }
  expectPastable(lines, 2000);
});

test('the commands for all error messages can be pasted', () => {
  const screens = errorTable.flatMap((row) => [
    rowText(row, terminal),
    ...row.examples.map((text) => explanationText(explainErrors(readErrors(text)), false, terminal)),
  ]);
  expectPastable(
    screens.flatMap((screen) => commandLines(screen.replace(/^ {2}/gm, ''))),
    200,
  );
});

test('the examples of every help page can be pasted', async () => {
  const all = await loadAll();
  expectPastable(
    all.flatMap((each) => commandLines(commandHelp(each, all, terminal).split('\nExamples\n')[1] ?? '')),
    100,
  );
});

test('the commands on the recorded screens can be pasted', () => {
  expectPastable(textsOf('screens/*.txt').flatMap(commandLines), 10);
});

test('no text in the sources, such as a hint, has a remark or a full stop behind one of our commands', () => {
  const lines = textsOf('../../src/**/*.ts')
    .flatMap((text) => text.split('\n'))
    .filter((line) => !/^\s*(\/\/|\/?\*)/.test(line))
    .flatMap(
      (line) =>
        line.replace(/\$\{[^{}]*\}/g, 'x').match(/(?<=\w: +|['`] {2,}|\\n *)(?:sudo )?rediscue [^'"`\\$]*/g) ?? [],
    );
  expect(lines.length).toBeGreaterThan(150);
  expect(lines.filter((line) => / {2}\S| [#(]|\w[.,;]( |$)/.test(line))).toEqual([]);
});
