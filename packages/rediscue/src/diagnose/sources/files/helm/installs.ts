import { dirname, join } from 'node:path/posix';
import type { FilePlace } from '../../../../facts/index.ts';
import { shellWords } from '../compose/shell-words.ts';
import { at, itemsAt, type Node, scalarAt, textAt } from '../kubernetes/tree.ts';
import { chunksOf, parseChunk } from '../kubernetes/yaml.ts';
import type { Files } from '../reading.ts';

/** A chart that a file of the project installs. */
export interface Install {
  release: string;
  chart: string;
  /** Its address, or the name under which it was added. */
  repository: string;
  version: string | null;
  namespace: string | null;
  /** The stronger last. */
  values: Node[];
  /** Paths of values that the command sets itself. */
  set: string[];
  /** Values that are not here may set anything. */
  isWhole: boolean;
  place: FilePlace;
}

const scripts = /(\.(sh|bash|zsh|mk)|(^|\/)(GNUmakefile|[Mm]akefile|[Jj]ustfile|Taskfile\.ya?ml|\.gitlab-ci\.ya?ml))$/;
const pipelines = /(^|\/)(\.github\/(workflows|actions)|\.circleci|\.gitlab)\/.*\.ya?ml$/;
const yaml = /\.ya?ml(\.gotmpl)?$/;

export const mayInstall = (path: string): boolean => scripts.test(path) || yaml.test(path);

/** Installations of charts of Redis and Valkey: by commands, helmfile, Argo CD and Flux. */
export function installsIn(path: string, files: Files): Install[] {
  const text = files.text(path) ?? '';
  if (!/redis|valkey/i.test(text)) return [];
  if (scripts.test(path) || pipelines.test(path)) return /\bhelm\b/.test(text) ? ofCommands(path, text, files) : [];
  if (/^kind:\s*["']?(Application|HelmRelease)\b/m.test(text)) return ofObjects(path, text);
  return /(^|\/)helmfile[^/]*$|(^|\/)helmfile\.d\//.test(path) ? ofHelmfile(path, text, files) : [];
}

const parse = (file: string, text: string, line = 1, indent = 0): Node | null =>
  parseChunk(file, { text, line, indent }, []);

const isRedis = (chart: string): boolean => /^(redis|valkey)(-cluster|-ha)?$/.test(chart);

/** `bitnami/redis`, or the whole address of a chart in a registry. */
function splitChart(text: string): { chart: string; repository: string } {
  const cut = text.lastIndexOf('/');
  return { chart: text.slice(cut + 1), repository: text.slice(0, Math.max(0, cut)) };
}

/** Files of values by the path in a command, from the project's folder or the file's own. */
function valuesOf(paths: readonly string[], from: string, files: Files): Pick<Install, 'values' | 'isWhole'> {
  const values = paths.flatMap((path) => {
    const found = [path, join(dirname(from), path)].find((each) => files.text(each) !== null);
    const root = found === undefined ? null : parse(found, files.text(found) ?? '');
    return root === null ? [] : [root];
  });
  return { values, isWhole: values.length === paths.length };
}

const withValue = new Set(
  (
    '-f --values -n --namespace --version --set --set-string --set-file --set-json --repo --timeout --kube-context ' +
    '--kubeconfig --description --post-renderer --username --password'
  ).split(' '),
);

/** A `helm install` or `helm upgrade`, with its arguments. */
interface Command {
  release: string;
  chart: string;
  line: number;
  given(...options: string[]): string[];
}

function commandsIn(text: string): Command[] {
  const lines = text.split('\n');
  return lines.flatMap((first, index): Command[] => {
    const start = /(^|[\s;&|@"'(])helm3?\s+(.*)$/.exec(first)?.[2];
    if (start === undefined || /^\s*(#|\/\/)/.test(first)) return [];
    let line = start;
    for (let next = index + 1; /\\\s*$/.test(line) && next < lines.length; next += 1)
      line = `${line.replace(/\\\s*$/, '')} ${lines[next]}`;
    const words = (shellWords(line) ?? []).flatMap((word) => /^(--[\w-]+)=(.*)$/.exec(word)?.slice(1) ?? word);
    const plain: string[] = [];
    const options: [string, string][] = [];
    for (const [index, word] of words.entries()) {
      const before = words[index - 1] ?? '';
      if (withValue.has(before)) options.push([before, word]);
      else if (!word.startsWith('-')) plain.push(word);
    }
    const [verb, release, chart = ''] = plain;
    const given = (...of: string[]) => options.flatMap(([option, value]) => (of.includes(option) ? [value] : []));
    return (verb === 'install' || verb === 'upgrade') && release !== undefined
      ? [{ release, chart, line: index + 1, given }]
      : [];
  });
}

function ofCommands(file: string, text: string, files: Files): Install[] {
  return commandsIn(text).flatMap(({ release, chart: name, line, given }): Install[] => {
    const { chart, repository } = splitChart(name);
    if (!isRedis(chart)) return [];
    return [
      {
        release,
        chart,
        repository: given('--repo')[0] ?? repository,
        version: given('--version')[0] ?? null,
        namespace: given('-n', '--namespace')[0] ?? null,
        ...valuesOf(given('-f', '--values'), file, files),
        set: given('--set', '--set-string').flatMap((each) => each.split(',').map((one) => one.replace(/=.*/s, ''))),
        place: { file, line },
      },
    ];
  });
}

interface OwnInstall extends Pick<Install, 'release' | 'values' | 'isWhole'> {
  /** Each `KEY=VALUE` of `--set` that isn't about Redis. */
  otherValues: string[];
}

/** How a script installs the chart in a folder of the project; null where none does. */
export function installOf(folder: string, files: Files): OwnInstall | null {
  for (const file of files.paths) {
    const text = scripts.test(file) || pipelines.test(file) ? (files.text(file) ?? '') : '';
    if (!/\bhelm\b/.test(text)) continue;
    const isOwn = ({ chart }: Command) =>
      [chart, join(dirname(file), chart)].some((path) => join(path, '/') === join(folder, '/'));
    const found = commandsIn(text).find(isOwn);
    if (!found) continue;
    const { values, isWhole } = valuesOf(found.given('-f', '--values'), file, files);
    const set = found.given('--set', '--set-string').flatMap((each) => each.split(','));
    const otherValues = set.filter((each) => !/redis|valkey/i.test(each));
    return { release: found.release, values, isWhole: isWhole && otherValues.length === set.length, otherValues };
  }
  return null;
}

/** Values as a text of YAML inside of another. */
function inner(node: Node | undefined): Node[] {
  if (node?.is === 'map') return [node];
  if (node?.is !== 'scalar' || node.place.line === undefined) return [];
  const root = parse(node.place.file, node.text, node.place.line + 1, node.indent);
  return root === null ? [] : [root];
}

/** `Application` of Argo CD, and `HelmRelease` of Flux. */
function ofObjects(file: string, text: string): Install[] {
  return chunksOf(text).flatMap((chunk): Install[] => {
    const root = parseChunk(file, chunk, []) ?? undefined;
    const name = textAt(root, 'metadata', 'name');
    const spec = at(root, 'spec');
    if (name === null || spec === undefined) return [];
    const place = spec.place;
    if (textAt(root, 'kind') === 'HelmRelease') {
      const chart = textAt(spec, 'chart', 'spec', 'chart') ?? '';
      const release = textAt(spec, 'releaseName') ?? name;
      const repository = textAt(spec, 'chart', 'spec', 'sourceRef', 'name') ?? '';
      const version = textAt(spec, 'chart', 'spec', 'version');
      const namespace = textAt(spec, 'targetNamespace') ?? textAt(root, 'metadata', 'namespace');
      const isWhole = at(spec, 'valuesFrom') === undefined;
      const values = inner(at(spec, 'values'));
      return isRedis(chart)
        ? [{ release, chart, repository, version, namespace, values, set: [], isWhole, place }]
        : [];
    }
    return [at(spec, 'source'), ...itemsAt(spec, 'sources')].flatMap((source): Install[] => {
      const helm = at(source, 'helm');
      const chart = textAt(source, 'chart') ?? '';
      if (!isRedis(chart)) return [];
      return [
        {
          chart,
          release: textAt(helm, 'releaseName') ?? name,
          repository: textAt(source, 'repoURL') ?? '',
          version: textAt(source, 'targetRevision'),
          namespace: textAt(spec, 'destination', 'namespace'),
          values: [...inner(at(helm, 'values')), ...inner(at(helm, 'valuesObject'))],
          set: itemsAt(helm, 'parameters').flatMap((each) => textAt(each, 'name') ?? []),
          isWhole: at(helm, 'valueFiles') === undefined,
          place,
        },
      ];
    });
  });
}

function ofHelmfile(file: string, text: string, files: Files): Install[] {
  return chunksOf(text).flatMap((chunk) =>
    itemsAt(parseChunk(file, chunk, []) ?? undefined, 'releases').flatMap((item): Install[] => {
      const { chart, repository } = splitChart(textAt(item, 'chart') ?? '');
      const release = textAt(item, 'name');
      if (release === null || !isRedis(chart)) return [];
      const values = itemsAt(item, 'values');
      const paths = values.flatMap((each) => (each.is === 'scalar' ? [each.text] : []));
      const read = valuesOf(paths, file, files);
      return [
        {
          release,
          chart,
          repository,
          version: textAt(item, 'version'),
          namespace: textAt(item, 'namespace'),
          values: [...read.values, ...values.filter(({ is }) => is === 'map')],
          set: itemsAt(item, 'set').flatMap((each) => scalarAt(each, 'name')?.text ?? []),
          isWhole: read.isWhole && at(item, 'secrets') === undefined,
          place: item.place,
        },
      ];
    }),
  );
}
