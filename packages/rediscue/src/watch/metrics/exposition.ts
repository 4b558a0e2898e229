import { setImmediate } from 'node:timers/promises';
import { familyOf } from './kind.ts';
import type { Sample } from './sample.ts';

/** Numbers of one subject, and the labels that all of them get. */
export interface SubjectSamples {
  labels?: Readonly<Record<string, string>>;
  samples: Iterable<Sample>;
}

export type Format = 'text' | 'openmetrics';

export const contentTypes: Readonly<Record<Format, string>> = {
  text: 'text/plain; version=0.0.4; charset=utf-8',
  openmetrics: 'application/openmetrics-text; version=1.0.0; charset=utf-8',
};

/** The format that an Accept header prefers; the older one is understood by everybody. */
export function formatFor(accept: string | undefined): Format {
  const best = { openmetrics: 0, text: 0 };
  for (const part of (accept ?? '').split(',')) {
    const [type = '', ...parameters] = part.split(';').map((each) => each.trim().toLowerCase());
    const weight = Number(parameters.find((each) => each.startsWith('q='))?.slice(2) ?? 1);
    const isKnown = parameters.every(
      (each) => !each.startsWith('version=') || /^version="?(1\.0\.0|0\.0\.1|0\.0\.4)"?$/.test(each),
    );
    if (!isKnown || !(weight > 0)) continue;
    if (type === 'application/openmetrics-text') best.openmetrics = Math.max(best.openmetrics, weight);
    else if (['text/plain', 'text/*', '*/*'].includes(type)) best.text = Math.max(best.text, weight);
  }
  return best.openmetrics > best.text ? 'openmetrics' : 'text';
}

/** Labels as text. Most samples share theirs with those of the last probe. */
const written = new WeakMap<object, string>();

function labelText(labels: Readonly<Record<string, string>>): string {
  let text = written.get(labels);
  if (text === undefined) {
    const parts = Object.entries(labels).map(([name, value]) => `${name}="${escaped(value)}"`);
    text = parts.join(',');
    written.set(labels, text);
  }
  return text;
}

const special = /[\\"\n]/g;
const escapes: Readonly<Record<string, string>> = { '\\': '\\\\', '"': '\\"', '\n': '\\n' };

/** Lone halves of characters would be no UTF-8. */
const escaped = (value: string): string => value.toWellFormed().replace(special, (sign) => escapes[sign] ?? sign);

function numberText(value: number): string {
  if (Number.isFinite(value) || Number.isNaN(value)) return String(value);
  return value > 0 ? '+Inf' : '-Inf';
}

/** Lines by family: a family has to stand together. */
type Families = Map<string, string>;

/** The labels of a subject win over those of a sample: a name must not stand twice. */
function withoutTaken(labels: Readonly<Record<string, string>>, own: Readonly<Record<string, string>>) {
  if (!Object.keys(labels).some((name) => name in own)) return labels;
  return Object.fromEntries(Object.entries(labels).filter(([name]) => !(name in own)));
}

function addLines(families: Families, { labels: own = {}, samples }: SubjectSamples, format: Format): void {
  const common = labelText(own);
  for (const { name, labels, value } of samples) {
    const rest = labels === undefined ? '' : labelText(withoutTaken(labels, own));
    const all = common === '' || rest === '' ? common + rest : `${common},${rest}`;
    // OpenMetrics knows summaries with quantiles from 0 to 1 only.
    const family = format === 'text' ? familyOf(name).name : name;
    const line = `${all === '' ? name : `${name}{${all}}`} ${numberText(value)}\n`;
    families.set(family, (families.get(family) ?? '') + line);
  }
}

function head(family: string, format: Format): string {
  const { name, kind, help } = familyOf(family);
  if (format === 'text') return `# HELP ${name} ${help}\n# TYPE ${name} ${kind}\n`;
  // There, a counter is named without the ending of its lines; other names may not count.
  if (kind === 'counter' && family.endsWith('_total')) {
    const short = family.slice(0, -'_total'.length);
    return `# TYPE ${short} counter\n# HELP ${short} ${help}\n`;
  }
  const type = kind === 'gauge' && !family.endsWith('_total') ? 'gauge' : 'unknown';
  return `# TYPE ${family} ${type}\n# HELP ${family} ${help}\n`;
}

const end: Readonly<Record<Format, string>> = { text: '', openmetrics: '# EOF\n' };

/** How long other work may wait while a long answer is written, in ms. */
const sliceMs = 3;

/** Metrics in a text format of Prometheus, a family at a time. Other work continues meanwhile. */
export async function* exposition(measured: Iterable<SubjectSamples>, format: Format = 'text'): AsyncGenerator<string> {
  const families: Families = new Map();
  let since = performance.now();
  for (const each of measured) {
    addLines(families, each, format);
    if (performance.now() - since < sliceMs) continue;
    await setImmediate();
    since = performance.now();
  }
  let text = '';
  for (const [family, lines] of families) {
    text += head(family, format) + lines;
    if (text.length < 65_536) continue;
    yield text;
    text = '';
  }
  yield text + end[format];
}
