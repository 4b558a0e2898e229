import { run, type Step } from './steps.ts';

// A fix may be pasted twice, or after another one. None of these steps overwrites what an earlier one has kept.

/** `dump.rdb.kept-20261120T095000Z`, for a file that a later step names. */
export const datedName = (file: string, label: string, ms: number): string =>
  `${file}.${label}-${new Date(ms).toISOString().replace(/[-:]|\.\d+/g, '')}`;

/** Makes a new copy each time. */
export const keepCopy = (file: string, label: string): Step => ({ do: 'keep', file, copy: { label } });

/** Makes this copy, unless it exists. */
export const keepOnce = (file: string, name: string): Step => ({ do: 'keep', file, copy: { name } });

export const moveAside = (file: string, name: string): Step => run('mv', '-n', file, name);
