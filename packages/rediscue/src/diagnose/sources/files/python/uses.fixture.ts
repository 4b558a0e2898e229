import { projectsFor } from '../code/project.fixture.ts';
import { pythonReader } from './index.ts';

export const { read } = projectsFor(pythonReader);

/** `means <- variable ?? fallback @ file:line:column library`. */
export const uses = (texts: string | Record<string, string>): string[] =>
  (read(typeof texts === 'string' ? { 'app/main.py': texts } : texts).uses ?? []).map(
    ({ means, variable, fallback, place, library }) =>
      `${means} <- ${variable}${fallback === null ? '' : ` ?? '${fallback}'`} ` +
      `@${typeof texts === 'string' ? '' : `${place.file}:`}${place.line}:${place.column} ${library}`,
  );

/** The same without places. */
export const summarize = (texts: string | Record<string, string>): string[] =>
  uses(texts).map((line) => line.replace(/ @.*/, ''));
