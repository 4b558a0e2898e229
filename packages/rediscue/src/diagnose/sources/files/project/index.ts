export { environmentNamed } from './environments.ts';
export { filesIn } from './files.ts';
export { type DeclaredTarget, type ProjectModel, projectModel, unreadable } from './model.ts';
export { subjectOf } from './program-fact.ts';
export { readProject } from './read-project.ts';
export { readersFor } from './readers.ts';
