export { type Accident, marginMs } from './accidents/accident.ts';
export { byWeight, findAccidents } from './accidents/find-accidents.ts';
export { usualNames } from './commands/usual-names.ts';
export {
  type ArchivedSpan,
  archivedSpan,
  archivedUntil,
  type Completeness,
  completenessOf,
} from './format/archived-until.ts';
export { type RebuiltBackup, rebuild } from './replay/rebuild.ts';
export { occurrenceNotes, type PointInTime, planReplay, type ReplayPlan } from './replay/replay-plan.ts';
export { rehearseIfRoom } from './self-test/rehearsal.ts';
