import type { Tool } from '../tool.ts';
import apply from './apply.ts';
import audit from './audit.ts';
import backups from './backups.ts';
import diagnose from './diagnose.ts';
import drills from './drills.ts';
import explain from './explain.ts';
import incidents from './incidents.ts';
import keys from './keys.ts';
import plan from './plan.ts';
import status from './status.ts';
import timeline from './timeline.ts';
import traffic from './traffic.ts';
import undo from './undo.ts';

/** The list stays short: with many more, assistants choose the wrong one. */
export const tools: readonly Tool[] = [
  ...[diagnose, audit, status, explain, incidents, timeline, keys, traffic, backups, drills, plan, apply, undo],
];
