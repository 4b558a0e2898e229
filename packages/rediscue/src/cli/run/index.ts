// What runbooks need, in one part of the published program: each of their commands needs most of it.
export { runAclApply } from './acl/apply.ts';
export { runAclDrift } from './acl/drift.ts';
export { runAclPlan } from './acl/plan.ts';
export { runAclPropose } from './acl/propose.ts';
export { runAclRollback } from './acl/rollback.ts';
export { runConfirm } from './confirm/confirm.ts';
export { guardRun } from './confirm/guard-run.ts';
export { runHistory, runResume, runStop, runUndo } from './continue.ts';
export { runLint } from './lint.ts';
export { runRehearse } from './rehearse.ts';
export { runRotate } from './rotate.ts';
export { runRun } from './run.ts';
export { runConfigApply } from './settings/apply.ts';
export { runConfigDrift } from './settings/drift.ts';
export { runConfigPlan } from './settings/plan.ts';
export { runConfigRollback } from './settings/rollback.ts';
