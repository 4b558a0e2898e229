// What the agent, an assistant and the guard of a run load when they need it.
export { runAutomatic } from './automatic.ts';
export { guardRun } from './confirm/guard-run.ts';
export { resumeRun, undoRun } from './continue.ts';
export { findRun } from './history.ts';
export { allRunbooks, listRunbooks } from './list.ts';
export { runRunbook } from './run.ts';
export { runSavedPlan } from './saved-plan.ts';
