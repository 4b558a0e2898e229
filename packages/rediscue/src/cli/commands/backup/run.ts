// One part of the published program: scripts/build.mjs makes a bundle of it.
export { runList, runShow } from './run-list.ts';
export { runPrune } from './run-prune.ts';
export { runVerify } from './run-verify.ts';
export { runTimeline } from './timeline/run.ts';
