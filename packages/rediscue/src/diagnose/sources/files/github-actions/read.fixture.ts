import type { ObjectOf } from '../../../../facts/index.ts';
import { filesOf } from '../files.fixture.ts';
import { githubActionsReader } from './index.ts';

export const file = '.github/workflows/ci.yml';
export function read(text: string, others: Record<string, string> = {}) {
  const files = filesOf({ [file]: text, ...others });
  const {
    programs = [],
    dangling = [],
    objects = [],
    problems,
  } = githubActionsReader.read(files.paths.filter(githubActionsReader.detect), files);
  return { programs, dangling, objects, problems };
}
/** A job `test` with these lines, indented below it. */
export const job = (...lines: string[]) =>
  read(
    ['on: push', 'jobs:', '  test:', '    runs-on: ubuntu-latest', ...lines.map((line) => `    ${line}`), ''].join(
      '\n',
    ),
  );
export const service = (...lines: string[]) =>
  job('services:', '  redis:', ...lines.map((line) => `    ${line}`)).programs.find(({ name }) => name === 'redis');
export const steps = (...lines: string[]) => job('steps:', ...lines.map((line) => `  ${line}`));
export const summarize = (programs: ReturnType<typeof read>['programs']) =>
  programs.map(({ name, layers }) => [
    name,
    ...layers.flatMap(({ variables }) => variables.map((variable) => `${variable.name}=${variable.value}`)),
  ]);

export const dataOf = (object: { data: unknown } | undefined) =>
  (object ?? { data: {} }).data as ObjectOf<'pipeline-step'>['data'];
