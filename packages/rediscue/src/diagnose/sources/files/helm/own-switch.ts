import type { FilePlace, ObjectOf } from '../../../../facts/index.ts';
import { at, scalarAt } from '../kubernetes/tree.ts';
import { parseChunk } from '../kubernetes/yaml.ts';
import type { Files } from '../reading.ts';
import { partsOfName } from '../settings/name-parts.ts';

/** A variable of the application in a template, or a key of its ConfigMap. */
interface Line {
  name: string;
  value: string;
  place: FilePlace;
  /** It is only there if the chart installs its own Redis. */
  isOfOwn: boolean;
}

/** The chart can use a Redis that is there already. */
const external = /\.Values\.(?:[\w.]*external[\w.]*(?:redis|valkey)|[\w.]*(?:redis|valkey)[\w.]*external)/i;

/**
 * A chart installs a Redis of its own, or uses another one. But the value that chooses between them also decides
 * whether the application gets any Redis.
 */
export function ownSwitches(chart: string, files: Files): ObjectOf<'chart-own-switch'>[] {
  const folder = chart.slice(0, -'Chart.yaml'.length);
  const templates = files.paths.filter((path) => path.startsWith(`${folder}templates/`));
  const texts = templates.map((file) => ({ file, text: files.text(file) ?? '' }));
  if (!texts.some(({ text }) => external.test(text))) return [];
  return conditionsOf(chart, files).flatMap((condition) => {
    const value = `\\$?\\.Values\\.${condition.replaceAll('.', '\\.')}`;
    const lines = texts.flatMap(({ file, text }) => linesOf(file, text, new RegExp(`^if\\s+\\(?${value}\\)?$`)));
    const isCondition = new RegExp(
      `^["']?\\{\\{-?\\s*\\(?${value}\\)?\\s*(?:\\|\\s*(?:toString|s?quote)\\s*)*-?\\}\\}["']?$`,
    );
    const passedOn = lines.filter(
      (line) => partsOfName(line.name)?.setting === 'ENABLED' && isCondition.test(line.value),
    );
    const addresses = lines.filter(({ name }) => /^(?:URL|HOST)$/.test(partsOfName(name)?.setting ?? ''));
    const hidden = addresses.every(({ isOfOwn }) => isOfOwn) ? addresses : [];
    const [found] = passedOn.length > 0 ? passedOn : hidden;
    if (found === undefined) return [];
    const data = { condition, isPassedOn: passedOn.length > 0, off: offIn(condition, folder, files) };
    return [{ kind: 'chart-own-switch', name: found.name, place: found.place, data }];
  });
}

/** The values that install a Redis with the chart: `redis.enabled`. */
const conditionsOf = (chart: string, files: Files): string[] =>
  [chart, chart.replace(/Chart\.yaml$/, 'requirements.yaml')].flatMap((path) =>
    [...(files.text(path) ?? '').matchAll(/^\s*(?:-\s*)?condition:\s*["']?([\w.]*(?:redis|valkey)[\w.]*)/gim)].flatMap(
      ([, condition]) => condition ?? [],
    ),
  );

const action = /\{\{-?\s*(if|else|end|range|with|define|block)\b\s*([^}]*?)\s*-?\}\}/g;

function linesOf(file: string, text: string, isOwn: RegExp): Line[] {
  const open: boolean[] = [];
  const found: Line[] = [];
  let above: string | null = null;
  for (const [index, line] of text.split('\n').entries()) {
    for (const [whole, word, rest = ''] of line.matchAll(action))
      if (word === 'end') open.pop();
      else if (word === 'else') open.splice(-1, 1, false);
      else open.push(isOwn.test(whole.replace(/^\{\{-?\s*|\s*-?\}\}$/g, '')) && rest !== '');
    const [, key = '', value = ''] = /^\s*(?:-\s*)?["']?([\w.-]+)["']?:\s*(.*?)\s*$/.exec(line) ?? [];
    const place = { file, line: index + 1 };
    const isOfOwn = open.includes(true);
    if (key === 'name') above = value.replace(/["']/g, '');
    else if (key === 'value' && above !== null) found.push({ name: above, value, place, isOfOwn });
    else if (/^[A-Z][A-Z0-9_]+$/.test(key)) found.push({ name: key, value, place, isOfOwn });
  }
  return found;
}

/** The place that installs the chart with an external Redis. */
function offIn(condition: string, folder: string, files: Files): FilePlace | null {
  for (const file of files.paths) {
    if (
      file.startsWith(`${folder}templates/`) ||
      file === `${folder}values.yaml` ||
      !/\.(?:ya?ml|sh|md|tf|hcl)$|(?:^|\/)Makefile$/.test(file)
    )
      continue;
    const text = files.text(file) ?? '';
    if (!/external/i.test(text)) continue;
    const option = text.split('\n').findIndex((line) => line.includes(`${condition}=false`));
    if (option !== -1) return { file, line: option + 1 };
    const last = condition.split('.').at(-1) ?? '';
    if (!/\.ya?ml$/.test(file) || !new RegExp(`\\b${last}:\\s*false\\b`).test(text)) continue;
    const root = parseChunk(file, { text, line: 1 }, []) ?? undefined;
    const places = [root, at(root, 'spec', 'values')].map((values) => scalarAt(values, ...condition.split('.')));
    const off = places.find((value) => value?.text === 'false');
    if (off) return off.place;
  }
  return null;
}
