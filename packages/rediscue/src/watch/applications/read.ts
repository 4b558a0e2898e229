import { alertRules, metrics, selectionsOf } from '../../diagnose/judge/causes/alerts/index.ts';
import type { Sample } from '../metrics/sample.ts';

/** The metrics of applications that alert rules read, each with the labels that the rules use. */
const wanted = new Map<string, Set<string>>();
for (const { measure, only = [] } of Object.values(alertRules).flat())
  for (const { metric, where, except, by = [] } of [measure, ...only.map((each) => each.measure)].flatMap(
    selectionsOf,
  )) {
    if (!['application', 'alertmanager'].includes(metrics[metric].source)) continue;
    const labels = [...Object.keys({ ...where, ...except }), ...by];
    wanted.set(metric, new Set([...(wanted.get(metric) ?? []), ...labels]));
  }

const line = /^([a-zA-Z_:][\w:]*)(?:\{(.*)\})?\s+([-+]?(?:[\d.][\w.+-]*|Inf|NaN))(?:\s|$)/i;
const label = /([a-zA-Z_]\w*)="((?:[^"\\]|\\.)*)"/g;

/**
 * The metrics that alert rules read, from a page in the text format of Prometheus. Series that differ only in other
 * labels are added up: some clients give each connection its own series, which never grows. Null for any other page,
 * such as HTML.
 */
export function readMetrics(text: string): Sample[] | null {
  const [first = null] = /^[^#\s].*$/m.exec(text) ?? [];
  if (first !== null && !line.test(first)) return null;
  const inSeconds = new Set([...text.matchAll(/^# UNIT (\S+) s$/gm)].map(([, family]) => family));
  const samples = new Map<string, { name: string; labels: Record<string, string>; value: number }>();
  for (const [written] of text.matchAll(/^[^#\n].*$/gm)) {
    const name = nameOf(/^[\w:]+/.exec(written)?.[0] ?? '', inSeconds);
    const read = wanted.get(name);
    if (read === undefined) continue;
    // In OpenMetrics, an example may follow the number.
    const [, , labels = '', number = 'NaN'] = line.exec(written.split(' # ')[0] ?? '') ?? [];
    const value = Number(number);
    if (!Number.isFinite(value)) continue;
    const all = [...labels.matchAll(label)].map(([, key = '', quoted = '']) => [key, unquoted(quoted)] as const);
    const own = all.filter(([key]) => read.has(key)).toSorted(([one], [other]) => one.localeCompare(other));
    const key = JSON.stringify([name, own]);
    const known = samples.get(key);
    if (known === undefined) samples.set(key, { name, labels: Object.fromEntries(own), value });
    else known.value += value;
  }
  return [...samples.values()];
}

/** Some exporters, such as OpenTelemetry's for Node.js, omit the unit: their `x_sum` is `x_seconds_sum`. */
function nameOf(name: string, inSeconds: ReadonlySet<string | undefined>): string {
  const [, family = '', part = ''] = /^(.+)(_sum|_count)$/.exec(name) ?? [];
  return inSeconds.has(family) && !family.endsWith('_seconds') ? `${family}_seconds${part}` : name;
}

const unquoted = (text: string): string =>
  text.replace(/\\(.)/g, (_, character: string) => (character === 'n' ? '\n' : character));
