import { readYaml, type YamlNode } from '../github-actions/yaml.ts';
import { type JobService, plainName, programsOf, variableLineOf } from '../pipelines/container-job.ts';
import type { Files, PlacedValue, Program, Reader, ReadingProblem, Variable, VariableLayer } from '../reading.ts';

const format = 'circleci';

/** Pipelines of CircleCI: their jobs with the Redis that runs beside them. */
export const circleciReader: Reader = {
  id: format,
  detect: (path) => /^\.circleci\/[^/]+\.ya?ml$/.test(path),
  read: (paths, files) => {
    const problems: ReadingProblem[] = [];
    const programs = paths.flatMap((file) => {
      const text = files.text(file);
      const root = text !== null && /redis|valkey|keydb/i.test(text) ? readYaml(file, text, problems, 'merges') : null;
      const jobs = root?.get('jobs');
      return root && jobs
        ? [...jobs.entries()].flatMap(([name, job]) =>
            jobPrograms({ file, root, name, place: jobs.keyPlace(name) }, job, files),
          )
        : [];
    });
    return { programs, problems };
  },
};

interface JobContext {
  file: string;
  root: YamlNode;
  name: string;
  place: Program['place'];
}

/** The first container runs the steps, and the others are its services: all have one network address. */
function jobPrograms({ file, root, name, place }: JobContext, job: YamlNode, files: Files): Program[] {
  const executor = executorOf(job, root);
  const [own, ...others] = (job.get('docker') ?? executor?.get('docker'))?.items() ?? [];
  if (own === undefined) return [];
  const steps = job.get('steps')?.items() ?? [];
  const scripts = steps.flatMap((step) => {
    const run = step.get('run');
    return run?.scalar() ?? run?.get('command')?.scalar() ?? [];
  });
  return programsOf(
    {
      format,
      file,
      name,
      place,
      image: imageOf(own),
      layers: [job, own, executor].flatMap((each) => layersOf(each, name)),
      variableLine: variableLineOf(job, 'environment') ?? variableLineOf(own, 'environment'),
      scripts,
      services: others.flatMap((each) => serviceOf(each) ?? []),
      sharesLocalhost: true,
    },
    files,
  );
}

function executorOf(job: YamlNode, root: YamlNode): YamlNode | null {
  const executor = job.get('executor');
  const name = (executor?.scalar() ?? executor?.get('name')?.scalar())?.text;
  return name === undefined ? null : (root.get('executors')?.get(name) ?? null);
}

/** A parameter has its value only when the pipeline runs. */
const knownText = (text: string): string | null => (text.includes('<<') ? null : text);

function layersOf(node: YamlNode | null, of: string): VariableLayer[] {
  const variables = [...(node?.get('environment')?.entries() ?? [])].flatMap(([name, each]): Variable[] => {
    const scalar = each.scalar();
    return scalar ? [{ name, value: knownText(scalar.text), place: scalar.place }] : [];
  });
  return variables.length === 0 ? [] : [{ origin: { kind: 'entry', name: 'environment', of }, variables }];
}

function imageOf(node: YamlNode): PlacedValue<string> | null {
  const image = node.get('image')?.scalar();
  return image ? { value: image.text, place: image.place } : null;
}

function serviceOf(node: YamlNode): JobService | null {
  const image = imageOf(node);
  if (image === null) return null;
  const name = node.get('name')?.scalar()?.text;
  const command = node.get('command');
  const words = [command, ...(command?.items() ?? [])].flatMap((each) => each?.scalar() ?? []);
  return {
    name: name ?? plainName(image.value),
    names: name === undefined ? [] : [name],
    image,
    command: words[0] ? { value: words.map(({ text }) => text), place: words[0].place } : null,
    layers: layersOf(node, name ?? plainName(image.value)),
  };
}
