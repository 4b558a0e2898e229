import type { ReadingProblem } from '../reading.ts';
import { yamlRefusal } from '../refusal/yaml.ts';

/** Problems that keep Helm from installing a chart or its values. */
export const refusedByHelm = (file: string, text: string): ReadingProblem[] =>
  yamlRefusal(file, text, { by: 'Helm', starts: true, variant: null });
