/** JUnit XML, as build servers read it. All texts are plain: they are escaped here. */
export interface TestSuite {
  name: string;
  durationMs: number;
  timestamp: string;
  cases: readonly TestCase[];
}

/** It has passed unless it has `failure` or `skipped`. */
export interface TestCase {
  classname: string;
  name: string;
  file?: string | undefined;
  durationMs?: number;
  failure?: { type: string; message: string; text: string };
  /** The reason. */
  skipped?: string;
  output?: string;
}

export function junit(name: string, durationMs: number, suites: readonly TestSuite[]): string {
  const all = suites.flatMap(({ cases }) => cases);
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites${attributes({ name, ...counts(all), time: seconds(durationMs) })}>`,
    ...suites.flatMap(suiteLines),
    '</testsuites>',
    '',
  ].join('\n');
}

const suiteLines = ({ name, durationMs, timestamp, cases }: TestSuite): string[] => [
  `  <testsuite${attributes({ name, ...counts(cases), time: seconds(durationMs), timestamp })}>`,
  ...cases.flatMap(caseLines),
  '  </testsuite>',
];

function caseLines({ classname, name, file, durationMs, failure, skipped, output }: TestCase): string[] {
  const time = durationMs === undefined ? undefined : seconds(durationMs);
  const tag = `    <testcase${attributes({ classname, name, file, time })}`;
  const children: string[] = [];
  if (failure !== undefined) {
    const { type, message, text } = failure;
    children.push(`<failure${attributes({ type, message })}>${escaped(text)}</failure>`);
  }
  if (skipped !== undefined) children.push(`<skipped${attributes({ message: skipped })}/>`);
  if (output !== undefined) children.push(`<system-out>${escaped(output)}</system-out>`);
  return children.length === 0
    ? [`${tag}/>`]
    : [`${tag}>`, ...children.map((each) => `      ${each}`), '    </testcase>'];
}

const counts = (cases: readonly TestCase[]) => ({
  tests: cases.length,
  failures: cases.filter(({ failure }) => failure !== undefined).length,
  errors: 0,
  skipped: cases.filter(({ skipped }) => skipped !== undefined).length,
});

const attributes = (values: Readonly<Record<string, string | number | undefined>>): string =>
  Object.entries(values)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => ` ${name}="${escaped(String(value).replace(/\s+/g, ' '))}"`)
    .join('');

const seconds = (ms: number): string => (ms / 1000).toFixed(3);

/** Characters that XML 1.0 doesn't have can't be escaped, so they are replaced. */
const escaped = (text: string): string =>
  text
    .toWellFormed()
    .replace(/[^\t\n\r\x20-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu, '�')
    .replace(/[&<>"']/g, (mark) => `&#${mark.charCodeAt(0)};`);
