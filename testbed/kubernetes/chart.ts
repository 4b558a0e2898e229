import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';
import { type KubernetesObject, objectsOf } from './objects.ts';

interface Release {
  name: string;
  namespace: string;
  /** Values that replace those of `values.yaml`. */
  values?: Record<string, unknown>;
}

/**
 * Renders the templates of a chart like Helm, with the few constructs that our chart has. It refuses all others, so it
 * cannot replace a test with Helm itself.
 */
export function chartObjects(folder: string, { name, namespace, values = {} }: Release): KubernetesObject[] {
  const context = {
    Release: { Name: name, Namespace: namespace },
    Values: { ...parse(readFileSync(join(folder, 'values.yaml'), 'utf8')), ...values },
  };
  const at = (path: string): unknown =>
    path
      .split('.')
      .slice(1)
      .reduce<unknown>((value, key) => {
        if (typeof value !== 'object' || value === null || !Object.hasOwn(value, key))
          throw new Error(`the chart has no ${path}`);
        return (value as Record<string, unknown>)[key];
      }, context);
  const files = (pattern: string) => {
    const [under, rest] = pattern.split('/');
    if (under === undefined || rest !== '*') throw new Error(`not a folder: ${pattern}`);
    const all = readdirSync(join(folder, under)).toSorted();
    return stringify(Object.fromEntries(all.map((each) => [each, readFileSync(join(folder, under, each), 'utf8')])), {
      lineWidth: 0,
    }).trimEnd();
  };
  const checksum = (pattern: string) => createHash('sha256').update(files(pattern)).digest('hex');
  /** `(fromJson "…")`, with a `replace` around the text for each placeholder. */
  const literal = (expression: string): object =>
    JSON.parse(
      (JSON.parse(/"\{.*\}"/.exec(expression)?.[0] ?? '') as string)
        .replaceAll('RELEASE_NAME_', name)
        .replaceAll('CONFIGURATION_CHECKSUM_', checksum('server/*')),
    );
  const constructs: readonly [RegExp, (...parts: string[]) => string][] = [
    [/^"\{\{"$/, () => '{{'],
    [/^\(include "rediscue\.name" \.\)$/, () => name],
    [/^toJson \(include "rediscue\.name" \.\)$/, () => JSON.stringify(name)],
    [
      /^toJson \((\.[\w.]+) \| default (\(fromJson .*\))\)$/,
      (path = '', fallback = '') => JSON.stringify(at(path) ?? literal(fallback)),
    ],
    [
      /^toJson \(merge \(dict\) \((\.[\w.]+) \| default \(dict\)\) (\(fromJson .*\))\)$/,
      (path = '', own = '') => JSON.stringify({ ...literal(own), ...(at(path) as object) }),
    ],
    [/^(\.[\w.]+)$/, (path = '') => String(at(path))],
    [/^toJson (\.[\w.]+)$/, (path = '') => JSON.stringify(at(path))],
    [
      /^\(\.Files\.Glob "([^"]+)"\)\.AsConfig \| indent (\d+)$/,
      (pattern = '', width) => files(pattern).replace(/^/gm, ' '.repeat(Number(width))),
    ],
  ];
  const filled = (text: string) =>
    text.replace(/\{\{ (.*?) \}\}/g, (_, action: string) => {
      for (const [form, fill] of constructs) {
        const parts = form.exec(action);
        if (parts !== null) return fill(...parts.slice(1));
      }
      throw new Error(`not a construct that our charts have: ${action}`);
    });
  const templates = join(folder, 'templates');
  return readdirSync(templates)
    .filter((file) => file.endsWith('.yaml'))
    .flatMap((file) => objectsOf(filled(readFileSync(join(templates, file), 'utf8'))));
}
