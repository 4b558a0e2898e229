// What runbooks need, in one part of the published program: each of their commands needs most of it.
export { runAclApply, runAclPlan } from './acl/apply.ts';
export { runAclDrift } from './acl/drift.ts';
export { runAclPropose } from './acl/propose.ts';
export { runConfirm, runResume, runStop, runUndo } from './continue.ts';
export { runTargetFailover } from './failover.ts';
export { runHistory } from './history.ts';
export { runLint } from './lint.ts';
export { runRehearse } from './rehearse.ts';
export { runRotate } from './rotate.ts';
export { runRun } from './run.ts';
export { runConfigApply, runConfigPlan } from './settings/apply.ts';
export { runConfigDrift } from './settings/drift.ts';
