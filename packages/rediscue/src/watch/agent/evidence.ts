import { withGrace } from '../../diagnose/judge/causes/backup/backups.ts';
import type { Evidence } from '../../diagnose/report/contract.ts';
import type { FactData } from '../../facts/index.ts';
import { Containers } from '../containers/index.ts';
import type { Diagnosis } from '../incidents/index.ts';
import { machineSamples } from '../machine/samples.ts';
import type { Sample } from '../metrics/sample.ts';
import type { TimelineEvent } from '../store/tables/events.ts';
import type { Subject } from '../subject.ts';
import { Changes } from './changes.ts';

interface EvidenceRecords {
  /** Lines of the timeline. */
  events: TimelineEvent[];
  backups: Sample[];
  /** Samples of the agent's own machine. */
  machine: Sample[];
}

/** Extracts events for the timeline, and samples for the alert rules, from diagnoses. */
export class DiagnosedFacts {
  readonly #containers = new Containers();
  readonly #changes = new Changes();

  read(diagnosis: Diagnosis, watched: readonly Subject[]): EvidenceRecords {
    const { evidence } = diagnosis.report;
    const events = [
      ...this.#containers.update(diagnosis, watched),
      ...this.#changes.update(evidence, watched, diagnosis.at),
    ];
    return { events, backups: backupSamples(evidence), machine: machineSamples(evidence) };
  }

  /** Samples that the server itself doesn't report. */
  samplesOf(instance: string): Sample[] {
    return this.#containers.samplesOf(instance);
  }
}

/** Without backups, there is no sample. */
function backupSamples(evidence: readonly Evidence[]): Sample[] {
  const found = evidence.find(({ probe }) => probe === 'backups')?.data as FactData<'backups'> | undefined;
  const sample = (name: string, moment: { at: string } | null | undefined, laterMs = 0) =>
    moment ? [{ name, value: (Date.parse(moment.at) + laterMs) / 1000 }] : [];
  const newest = found?.stalest ?? found?.newest;
  return [
    ...sample('rediscue_backup_last_success_timestamp_seconds', newest),
    ...sample('rediscue_backup_last_verified_timestamp_seconds', found?.proven),
    ...sample('rediscue_backup_due_timestamp_seconds', newest, found && withGrace(found.newestWithinMs)),
    ...sample('rediscue_backup_verification_due_timestamp_seconds', found?.proven, found?.provenWithinMs),
  ];
}
