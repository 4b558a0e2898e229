import { registerHooks } from 'node:module';
import { parse } from 'yaml';
import actions from './actions.json' with { type: 'json' };

// The parser imports JSON without an import attribute, which Node.js refuses.
const hooks = registerHooks({
  resolve(name, context, next) {
    const found = next(name, context);
    return found.url.endsWith('.json') ? { ...found, importAttributes: { type: 'json' } } : found;
  },
});
const { NoOperationTraceWriter, parseWorkflow } = await import('@actions/workflow-parser');
// They would slow down the imports of all later tests.
hooks.deregister();

export interface Step {
  id?: string;
  name?: string;
  if?: string;
  uses?: string;
  run?: string;
  'timeout-minutes'?: number;
  with?: Record<string, unknown>;
  env?: Record<string, string>;
}
export interface Job {
  needs?: string | string[];
  if?: string;
  steps: Step[];
  env?: Record<string, string>;
  outputs?: Record<string, string>;
  permissions?: Record<string, string>;
  'timeout-minutes': number;
}
export interface Workflow {
  env: Record<string, string>;
  jobs: Record<string, Job>;
}

export const workflowOf = (text: string): Workflow => parse(text) as Workflow;

/** Errors that GitHub would refuse or silently ignore. */
export function workflowProblems(text: string): string[] {
  const { context, value } = parseWorkflow({ name: 'deliver.yml', content: text }, new NoOperationTraceWriter());
  const refused = context.errors.getErrors().map(({ message }) => message);
  if (value === undefined || refused.length > 0) return refused;
  const { jobs } = workflowOf(text);
  return Object.entries(jobs).flatMap(([name, job]) => [
    ...job.steps.flatMap((step) => inputProblems(step).map((each) => `${name}: ${each}`)),
    ...referenceProblems(name, job, jobs).map((each) => `${name}: ${each}`),
  ]);
}

type KnownAction = { commit: string; inputs: string[]; outputs: string[] } | undefined;
const known = (uses = ''): KnownAction => {
  const [action = '', ref] = uses.split('@');
  const found = (actions as Record<string, KnownAction>)[action];
  return found?.commit === ref ? found : undefined;
};

/** For GitHub an unknown input is only a warning. It has no effect. */
function inputProblems({ uses, with: inputs = {} }: Step): string[] {
  if (uses === undefined) return [];
  const action = known(uses);
  return action === undefined
    ? [`${uses} is not known`]
    : Object.keys(inputs).flatMap((input) => (action.inputs.includes(input) ? [] : [`${uses} has no input ${input}`]));
}

/** GitHub replaces an unknown reference by an empty text. */
function referenceProblems(name: string, job: Job, jobs: Workflow['jobs']): string[] {
  const text = JSON.stringify(job);
  const outputsOf = (step: Step | undefined): string[] => {
    const written = step?.run === undefined ? undefined : ['result'];
    return known(step?.uses)?.outputs ?? written ?? [];
  };
  const steps = [...text.matchAll(/\bsteps\.([\w-]+)\.(outcome|outputs\.([\w-]+))/g)].filter(([, id, , output]) => {
    const step = job.steps.find((each) => each.id === id);
    return step === undefined || (output !== undefined && !outputsOf(step).includes(output));
  });
  const needs = [...text.matchAll(/\bneeds\.([\w-]+)\.(result|outputs\.([\w-]+))/g)].filter(([, id = '', , output]) => {
    const isNeeded = [job.needs ?? []].flat().includes(id);
    return !isNeeded || (output !== undefined && jobs[id]?.outputs?.[output] === undefined);
  });
  return [...steps, ...needs].map(([whole]) => `${whole} leads nowhere in ${name}`);
}
