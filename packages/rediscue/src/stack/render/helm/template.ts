import { yamlText } from '../yaml.ts';

/** The start scripts and settings in the chart, as data of a ConfigMap. */
export const configurationFiles = '(.Files.Glob "server/*").AsConfig';

/** Placeholders for values that Helm fills in. They are plain words, so they can be used like any other value. */
const words: Readonly<Record<string, string>> = {
  RELEASE_NAME_: '(include "rediscue.name" .)',
  RELEASE_NAMESPACE_: '.Release.Namespace',
  CONFIGURATION_CHECKSUM_: `(${configurationFiles} | sha256sum)`,
};

/** A placeholder for a whole value, which Helm computes. */
const computed = (expression: string): string => `COMPUTED_${Buffer.from(expression).toString('hex')}_`;

/** A value of the chart. Null when it is not set. */
export const chartValue = (path: string): string => computed(`.Values.${path}`);

/** The template has the default too, because `helm upgrade --reuse-values` ignores a newer values.yaml. */
export const chartValueOr = (name: string, fallback: unknown): string =>
  computed(`(.Values.${name} | default ${literal(fallback)})`);

/** A map of the chart's values, added to one of the template. */
export const withChartValue = (name: string, own: object): string =>
  computed(`(merge (dict) (.Values.${name} | default (dict)) ${literal(own)})`);

function literal(value: unknown): string {
  const json = JSON.stringify(value);
  const filled = Object.entries(words)
    .filter(([word]) => json.includes(word))
    .reduce((text, [word, expression]) => `(replace "${word}" ${expression} ${text})`, JSON.stringify(json));
  return `(fromJson ${filled})`;
}

/**
 * Objects as a template of a chart. A whole value is filled in as JSON, which is always valid YAML; a part of a text as
 * it is. Braces for Prometheus or Grafana are escaped.
 */
export function templateText(objects: readonly object[]): string {
  const text = objects
    .map((each) => yamlText(each))
    .join('---\n')
    .replaceAll('{{', '{{ "{{" }}');
  return Object.entries(words)
    .reduce(
      (filled, [word, value]) =>
        filled
          .replace(new RegExp(`(: |- )${word}$`, 'gm'), `$1{{ toJson ${value} }}`)
          .replaceAll(word, `{{ ${value} }}`),
      text,
    )
    .replace(/COMPUTED_([0-9a-f]+)_/g, (_, hex: string) => `{{ toJson ${Buffer.from(hex, 'hex').toString()} }}`);
}
