import { describe, expect, test } from 'vitest';
import { jsonRefusal } from './json.ts';
import { yamlFault, yamlRefusal } from './yaml.ts';

const user = { by: 'the application', starts: true, variant: null };

describe('YAML', () => {
  // What a parser made after libyaml says of the same texts.
  test.each([
    ['a tab as indentation', 'a:\n\tb: 1\n', 2, 'tab'],
    ['a line with nothing but a tab', 'a:\n\t\n  b: 1\n', 2, 'tab'],
    ['a quote that stays open', 'a: "x\nb: 1\n', 1, 'unclosed'],
    ['a bracket that stays open', 'a: [1, 2\nb: 1\n', 1, 'unclosed'],
    ['an indentation of its own', 'a:\n    b: 1\n  c: 2\n', 3, 'indentation'],
    ['a missing colon', 'a:\n  b\n  c: 1\n', 2, 'no-colon'],
    ['a second colon', 'a: b: c\n', 1, 'second-colon'],
    ['a value that begins with a sign', 'a: `x`\n', 1, 'unquoted'],
  ])('%s is refused', (_, text, line, fault) => {
    expect(yamlFault(text)).toMatchObject({ line, fault });
  });

  test.each([
    ['a list that ends at the margin', 'a:\n  b: [1,\n2\n]\n'],
    ['a quoted text that goes on at the margin', 'a:\n  b: "x\ny"\n  c: ["r\ns", t]\n'],
    ['a comment right behind a value', 'a: "x"#c\nb: [1]#d\n'],
    ['tabs within quotes and brackets', 'a: "x\n\t\ny"\nb: [\n\t\n  1]\n'],
    ['several documents and a byte order mark', '\uFEFF%YAML 1.1\n---\na: yes\n---\n# none\n'],
    ['a merge key that stands twice', 'x: &x {a: 1}\ny: &y {b: 1}\nz:\n  <<: *x\n  <<: *y\n'],
  ])('%s is accepted', (_, text) => {
    expect(yamlFault(text, { uniqueKeys: true })).toBeNull();
  });

  test('a key that is there twice is refused where the program does so', () => {
    const text = 'a:\n  b: 1\n  b: 2\n';
    expect(yamlFault(text)).toBeNull();
    expect(yamlFault(text, { uniqueKeys: true })).toMatchObject({ line: 3, fault: 'repeated-key' });
  });

  test.each([
    ['a block of a template', '{{- if .Values.on }}\na: [\n{{- end }}\n'],
    ['a placeholder in the line', 'a: @version@\n'],
    ['another one', 'a: %PORT%: x\n'],
  ])('%s is no fault', (_, text) => {
    expect(yamlRefusal('a.yml', text, user)).toEqual([]);
  });

  test('a merge conflict is reported as such', () => {
    const text = 'a: 1\n<<<<<<< HEAD\nb: 1\n=======\nb: 2\n>>>>>>> main\n';
    expect(yamlRefusal('a.yml', text, user)).toMatchObject([
      { place: { line: 2 }, refusal: { fault: 'merge-conflict' } },
    ]);
  });

  test.each([
    ['brackets', '['.repeat(100_000)],
    ['lines in brackets', `a: [\n${'1,\n'.repeat(50_000)}`],
    ['quotes', '"\n'.repeat(50_000)],
    ['tabs', `a: 1\n${'\t\n'.repeat(50_000)}`],
    ['keys', Array.from({ length: 20_000 }, (_, index) => `k${index}: v`).join('\n')],
  ])('many %s end soon', (_, text) => {
    expect(() => yamlFault(text, { uniqueKeys: true })).not.toThrow();
  });
});

describe('JSON', () => {
  const faults = (text: string, isStrict: boolean) =>
    jsonRefusal('a.json', text, user, { isStrict }).map(({ place, refusal }) => [place.line, refusal?.fault]);

  test.each([
    ['a missing comma', '{\n  "a": 1\n  "b": 2\n}', 3, 'missing-comma'],
    ['a missing colon', '{ "a" 1 }', 1, 'no-colon'],
    ['an open bracket', '{ "a": [1 }', 1, 'missing-comma'],
    ['an open quote', '{ "a": "x\n}', 1, 'unclosed'],
    ['a value without quotes', '{ "a": redis }', 1, 'unquoted'],
  ])('%s is refused by everybody', (_, text, line, fault) => {
    expect(faults(text, true)).toEqual([[line, fault]]);
    expect(faults(text, false)).toEqual([[line, fault]]);
  });

  test.each([
    ['a comment', '{ // x\n "a": 1 }', 'comment'],
    ['a comma at the end', '{ "a": 1, }', 'trailing-comma'],
    ['a name without quotes', '{ a: 1 }', 'unquoted'],
    ['single quotes', `{ "a": 'x' }`, 'unquoted'],
    ['a hexadecimal number', '{ "a": 0xFF }', 'unquoted'],
    ['a number that ends with its point', '{ "a": 5. }', 'unexpected'],
    ['another escape', '{ "a": "\\x41" }', 'escape'],
    ['a text that goes on', '{ "a": "x\\\ny" }', 'escape'],
    ['a tab within quotes', '{ "a": "x\ty" }', 'escape'],
    ['a value that another tool fills in', '{ "a": ${PORT} }', 'unquoted'],
  ])('%s is refused only where JSON alone is taken', (_, text, fault) => {
    expect(faults(text, true)).toEqual([[1, fault]]);
    expect(faults(text, false)).toEqual([]);
  });
});
