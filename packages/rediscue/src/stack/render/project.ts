import { join } from 'node:path';
import { filesIn } from '../../diagnose/sources/files/project/files.ts';
import type { Files } from '../../diagnose/sources/files/reading.ts';
import { Renderer } from '../../diagnose/sources/files/renderer.ts';
import { layout } from '../layout.ts';
import type { Stack } from '../stack.ts';
import { readState } from '../state-file.ts';

/** The project's existing files. Only read by formats that need them, because a project may be large. */
export interface Project {
  files(): Files;
  /** The stack of `rediscue up` in this project; null before the first time. */
  stack(): Stack | null;
}

export const projectIn = (folder: string): Project => ({
  files: () => filesIn(folder),
  stack: () => readState<Stack>(layout(join(folder, '.rediscue')).stack),
});

export const emptyProject: Project = {
  files: () => ({
    paths: [],
    text: () => null,
    bytes: () => null,
    kind: () => null,
    name: '',
    root: '',
    environment: {},
    renderer: new Renderer({}),
  }),
  stack: () => null,
};
