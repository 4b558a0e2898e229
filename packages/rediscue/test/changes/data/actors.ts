import type { Findings } from './findings.ts';
import type { Group } from './group.ts';
import type { Shell } from './shell.ts';
import type { DataTrial } from './trial.ts';
import type { Writer } from './writer.ts';

/** What the operator, the events and the judge work with. */
export interface Actors {
  trial: DataTrial;
  group: Group;
  writer: Writer;
  shell: Shell;
  findings: Findings;
}
