import { repositoryOf } from '../../../../common/names/image-name.ts';
import { readYaml, type YamlNode } from '../github-actions/yaml.ts';
import { type JobService, plainName, programsOf, variableLineOf } from '../pipelines/container-job.ts';
import type { Files, PlacedValue, Program, Reader, ReadingProblem, Variable } from '../reading.ts';

const format = 'gitlab-ci';

/** Keys at the top that are no jobs. */
const global = new Set(
  'default image services variables stages types workflow include before_script after_script cache spec'.split(' '),
);

/** Pipelines of GitLab: their jobs with the Redis that runs beside them. */
export const gitlabCiReader: Reader = {
  id: format,
  detect: (path) => /^(?:\.gitlab-ci|\.gitlab\/(?:ci\/)?[^/]+)\.ya?ml$/.test(path),
  read: (paths, files) => {
    const problems: ReadingProblem[] = [];
    const programs = paths.flatMap((file) => {
      const text = files.text(file);
      const root = text !== null && /redis|valkey|keydb/i.test(text) ? readYaml(file, text, problems, 'merges') : null;
      return root ? [...root.entries()].flatMap(([name, job]) => jobPrograms({ file, root, name, files }, job)) : [];
    });
    return { programs, problems };
  },
};

interface JobContext {
  file: string;
  root: YamlNode;
  name: string;
  files: Files;
}

type VariablesByName = ReadonlyMap<string, Variable>;

interface ExpandedValue {
  /** Null where a variable of it is set elsewhere, such as in the settings of the project at GitLab. */
  value: string | null;
  parts: NonNullable<Variable['parts']>;
}

/** `NAME: value`, or a mapping with `value` and a description; as they are written. */
const variablesIn = (node: YamlNode | null): Variable[] =>
  [...(node?.entries() ?? [])].flatMap(([name, each]) => {
    const scalar = each.scalar() ?? each.get('value')?.scalar();
    return scalar ? [{ name, value: scalar.text, place: scalar.place }] : [];
  });

/** Puts the values of other variables into a text, as GitLab does before a job starts. */
function expand(text: string, known: VariablesByName, depth = 0): ExpandedValue {
  const parts: ExpandedValue['parts'] = [];
  let isWhole = depth < 10;
  const value = text.replace(/\$\$|\$\{(\w+)\}|\$(\w+)/g, (whole, braced?: string, bare?: string) => {
    if (whole === '$$') return '$';
    const variable = known.get(braced ?? bare ?? '');
    const inner = variable && isWhole ? expand(variable.value ?? '', known, depth + 1).value : null;
    isWhole &&= inner !== null;
    if (variable && inner !== null) parts.push({ name: variable.name, value: inner, place: variable.place });
    return inner ?? '';
  });
  return isWhole ? { value, parts } : { value: null, parts: [] };
}

/** A variable as the job sees it. */
function valued(variable: Variable, known: VariablesByName): Variable {
  const { value, parts } = expand(variable.value ?? '', known);
  if (value === null) return { ...variable, value, from: { what: 'a variable of the pipeline', place: null } };
  return { ...variable, value, ...(parts.length > 0 && { parts }) };
}

function jobPrograms({ file, root, name, files }: JobContext, node: YamlNode): Program[] {
  if (global.has(name) || name.startsWith('.') || node.entries().size === 0) return [];
  const chain = withTemplates(node, root);
  const defaults = [root.get('default'), root];
  const inherited = (key: string): YamlNode | null =>
    [...chain, ...defaults].map((each) => each?.get(key) ?? null).find((each) => each !== null) ?? null;
  const written = new Map<string, Variable>();
  const layers = [...chain, root]
    .map((each) => ({ of: each === root ? file : name, variables: variablesIn(each.get('variables')) }))
    .filter(({ variables }) => variables.length > 0);
  for (const { variables } of layers.toReversed()) for (const one of variables) written.set(one.name, one);
  const services = (inherited('services')?.items() ?? []).flatMap((each) => serviceOf(each, written) ?? []);
  const image = imageOf(inherited('image'), written);
  const scripts = ['before_script', 'script'].flatMap((key) => {
    const lines = inherited(key);
    return [lines, ...(lines?.items() ?? [])].flatMap((line) => line?.scalar() ?? []);
  });
  return programsOf(
    {
      format,
      file,
      name,
      place: root.keyPlace(name),
      image,
      layers: layers.map(({ of, variables }) => ({
        origin: { kind: 'entry', name: 'variables', of },
        variables: variables.map((one) => valued(one, written)),
      })),
      variableLine: variableLineOf(node, 'variables'),
      scripts,
      services,
      // With this executor, all containers of a job are in one pod.
      sharesLocalhost: written.keys().some((each) => each.startsWith('KUBERNETES_')),
      mayHaveMore: includesOthers(root),
    },
    files,
  );
}

/** GitLab's own templates set no Redis; other files may set variables for all jobs. */
function includesOthers(root: YamlNode): boolean {
  const include = root.get('include');
  const all = include === null ? [] : [include, ...include.items()];
  return all.some((each) => each.scalar() !== null || (each.entries().size > 0 && each.get('template') === null));
}

/** A job, and what it `extends`: the later template wins. */
function withTemplates(node: YamlNode, root: YamlNode, depth = 0): YamlNode[] {
  const extended = node.get('extends');
  const names = [extended, ...(extended?.items() ?? [])].flatMap((each) => each?.scalar()?.text ?? []);
  const templates = depth > 10 ? [] : names.toReversed().flatMap((name) => root.get(name) ?? []);
  return [node, ...templates.flatMap((each) => withTemplates(each, root, depth + 1))];
}

function imageOf(node: YamlNode | null, known: ReadonlyMap<string, Variable>): PlacedValue<string> | null {
  const image = node?.scalar() ?? node?.get('name')?.scalar() ?? null;
  return image && { value: expand(image.text, known).value ?? image.text, place: image.place };
}

function serviceOf(node: YamlNode, known: ReadonlyMap<string, Variable>): JobService | null {
  const image = imageOf(node, known);
  if (image === null) return null;
  const aliases = (node.get('alias')?.scalar()?.text ?? '').split(/[\s,]+/).filter((each) => each !== '');
  // The name of the image works, too: `acme/redis` as `acme__redis` and `acme-redis`.
  const repository = repositoryOf(image.value);
  const names = [...aliases, ...new Set([repository.replaceAll('/', '__'), repository.replaceAll('/', '-')])];
  const name = names[0] ?? plainName(image.value);
  const words = ['entrypoint', 'command'].flatMap((key) => {
    const list = node.get(key);
    return [list, ...(list?.items() ?? [])].flatMap((each) => each?.scalar() ?? []);
  });
  const variables = variablesIn(node.get('variables')).map((one) => valued(one, known));
  return {
    name,
    names,
    image,
    command: words[0] ? { value: words.map(({ text }) => text), place: words[0].place } : null,
    layers: variables.length === 0 ? [] : [{ origin: { kind: 'entry', name: 'variables', of: name }, variables }],
  };
}
