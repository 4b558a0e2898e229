import type { FilePlace } from '../../../../facts/index.ts';
import { textAt } from '../kubernetes/tree.ts';
import { isForeign } from '../path-kinds.ts';
import type { Files, FilledTemplates, ReadingProblem } from '../reading.ts';
import { collectInputs, parseFile } from './chart-inputs.ts';
import { installOf } from './installs.ts';
import { removeMarks } from './line-marks.ts';
import { locateLines } from './places.ts';
import { findProxy } from './proxy.ts';

interface RenderedFile {
  text: string;
  /** Of each line. */
  places: FilePlace[];
}

/** The templates of the project's own charts, as `helm template` prints them. */
export function renderCharts(files: Files): FilledTemplates | null {
  const problems: ReadingProblem[] = [];
  const charts = files.paths.filter((path) => /(^|\/)Chart\.yaml$/.test(path) && !isForeign(path));
  const rendered = new Map(charts.flatMap((chart) => renderChart(chart, files, problems)));
  if (rendered.size === 0 && problems.length === 0) return null;
  return {
    files: {
      ...files,
      paths: [...new Set([...files.paths, ...rendered.keys()])].toSorted(),
      text: (path) => rendered.get(path)?.text ?? files.text(path),
    },
    placeOf(place) {
      const places = rendered.get(place.file)?.places;
      return places === undefined ? place : (places[(place.line ?? 1) - 1] ?? { file: place.file });
    },
    problems,
  };
}

const releaseName = /^[a-z0-9][a-z0-9-]{0,52}$/;

/** A text may be a secret or a variable, so it becomes a placeholder that our readers take for an unknown value. */
function toSetOption(pair: string): string[] {
  const [, key, value = ''] = /^([\w.[\]-]+)=(.*)/s.exec(pair) ?? [];
  if (key === undefined) return [];
  return [/^(true|false|\d{1,5})$/.test(value) ? `--set=${pair}` : `--set-string=${key}=set-{{by-script}}`];
}

function renderChart(chart: string, files: Files, problems: ReadingProblem[]): [string, RenderedFile][] {
  const folder = chart.slice(0, -'Chart.yaml'.length);
  const templates = files.paths.filter((path) => path.startsWith(`${folder}templates/`) && /\.(ya?ml|tpl)$/.test(path));
  const about = parseFile(chart, files);
  // A library has no manifests of its own.
  if (textAt(about, 'type') === 'library') return [];
  if (!templates.some((path) => /redis|valkey/i.test(files.text(path) ?? ''))) return [];
  const install = installOf(folder, files);
  const given = install?.values ?? [];
  const release = [install?.release, textAt(about, 'name')].find((name) => releaseName.test(name ?? '')) ?? 'app';
  const valueFiles = given.map(({ place }) => place.file);
  const inputs = new Map(collectInputs(folder, files));
  for (const path of valueFiles) inputs.set(path, files.text(path) ?? '');
  // A schema may refer to others, which Helm would download.
  const options = ['--skip-schema-validation', ...valueFiles.flatMap((path) => ['--values', `./${path}`])];
  const render = (...more: string[]) =>
    files.renderer.render([['helm', 'template', release, `./${folder}`, ...options, ...more]], inputs);
  const first = render();
  // A chart may require what the script sets, such as the image's tag.
  const set = (install?.otherValues ?? []).flatMap(toSetOption);
  const result = 'why' in first && set.length > 0 ? render(...set) : first;
  if ('why' in result) {
    problems.push({ place: { file: chart }, why: removeMarks(result.why) });
    return [];
  }
  const printed = splitBySource(result.output);
  const rendered = templates.flatMap((path): [string, RenderedFile][] => {
    if (path.endsWith('.tpl')) return [];
    const marked = printed.get(path.slice(folder.length)) ?? '';
    const places = locateLines(marked, path, [`${folder}values.yaml`, ...valueFiles], files);
    return [[path, { text: removeMarks(marked), places }]];
  });
  const proxy = findProxy(about, [parseFile(`${folder}values.yaml`, files), ...given], release);
  if (proxy === null) return rendered;
  const places = proxy.text.split('\n').map(() => proxy.place);
  return [...rendered, [`${folder}templates/redis-ha-haproxy.yaml`, { text: proxy.text, places }]];
}

/** Helm's output by the paths of its templates in the chart. */
function splitBySource(output: string): Map<string, string> {
  const printed = new Map<string, string>();
  for (const part of output.split(/^---\r?\n# Source: [^/\n]*\//m).slice(1)) {
    const end = part.indexOf('\n');
    const path = part.slice(0, end).trim();
    const before = printed.has(path) ? `${printed.get(path)}---\n` : '';
    printed.set(path, before + part.slice(end + 1));
  }
  return printed;
}
