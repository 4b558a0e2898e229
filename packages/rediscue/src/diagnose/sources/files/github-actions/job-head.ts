import type { ObjectOf } from '../../../../facts/index.ts';
import type { Context } from './expression.ts';
import { plainText, rawText, textsIn } from './variables.ts';
import type { YamlNode } from './yaml.ts';

type JobData = ObjectOf<'pipeline-job'>['data'];

/** The settings of a job, without its steps. */
export interface JobHead extends JobData {
  name: string | null;
  shell: string | null;
  /** Relative to the project; null if only a run shows it. */
  workingDirectory: string | null;
}

export function readHead(file: string, job: string, node: YamlNode, workflow: YamlNode, context: Context): JobHead {
  const defaults = [node.get('defaults')?.get('run') ?? null, workflow.get('defaults')?.get('run') ?? null];
  const directory =
    defaults.map((each) => each?.get('working-directory') ?? null).find((each) => each !== null) ?? null;
  return {
    file,
    job,
    name: rawText(node.get('name')),
    runsOn: textsIn(node.get('runs-on')?.get('labels') ?? node.get('runs-on')),
    shell: defaults.map((each) => rawText(each?.get('shell') ?? null)).find((each) => each !== null) ?? null,
    workingDirectory: directory === null ? '.' : plainText(directory, context),
  };
}
