import { plural } from '../../common/text/plural.ts';
import { quoted } from '../../common/text/quoted.ts';
import { duration } from '../../common/time/duration.ts';
import { originOf } from '../../redis/target/index.ts';
import { intoOwnDatabase } from '../../redis/target/own-database.ts';
import type { PlannedServer } from '../agent/plan.ts';
import type { Listing } from '../backups/desk.ts';
import { targetOf } from '../incidents/next-step.ts';
import { type Diagnosis, rootCausesOf } from '../incidents/root-cause.ts';
import { advice, commandStep, type Step } from '../incidents/step.ts';
import type { DataLoss } from './story.ts';

export type Backups = Pick<Listing, 'listed'>;

export interface RestoreStep {
  /** A sentence that says where the keys still are, or that they are gone. */
  says: string;
  step: Step;
}

interface Sources {
  servers: readonly PlannedServer[];
  isCluster: boolean;
  /** Null: the store has not answered. */
  backups: Backups | null;
  diagnosis: Diagnosis | null;
}

/** How to get lost keys back, from the source that has the newest data. */
export function restoreStep(story: DataLoss, { servers, backups, diagnosis, isCluster }: Sources): RestoreStep {
  const [{ by, database } = { by: 'unknown', database: null }, ...more] = story.losses;
  const isFlush = by === 'FLUSHALL' || by === 'FLUSHDB';
  const origins = new Set(servers.flatMap(({ target, targets }) => [originOf(target), ...targets]));
  const isOwn = ({ target }: { target: string }) => origins.has(target);
  const only = database === null || more.length > 0 ? [] : ['--db', String(database)];
  const to = intoOwnDatabase(targetOf(servers, servers[0]?.target.fact.name ?? null) ?? story.group, database);
  const restore = (...words: string[]) =>
    commandStep(['rediscue', 'backup', 'restore', ...words, ...only, '--to', to].map(quoted).join(' '));

  const archive = backups?.listed?.archived.find(isOwn);
  if (archive !== undefined && Date.parse(archive.until) >= story.since - archiveLagMs) {
    const intactAt = Math.min(story.since - 1_000, story.intactAt ?? story.since);
    const point = isFlush ? ['--before-command', by] : ['--at', new Date(intactAt).toISOString()];
    return { says: 'The archive has them.', step: restore('latest', ...point) };
  }
  const inFile = isFlush && diagnosis !== null && diagnosis.at >= story.since ? rootCausesOf(diagnosis, servers) : [];
  const [command] = inFile.find(({ code }) => code === 'persistence/flushed')?.remedies[0]?.commands ?? [];
  if (command !== undefined && more.length === 0) {
    // The finding's address has no password. In a cluster it stays: the file has only the keys of one node.
    const next = isCluster ? command : command.replace(/ --to \S+$/, () => ` --to ${quoted(to)}`);
    return { says: 'Its append-only file still has them, but only until the next rewrite.', step: commandStep(next) };
  }

  const before = (backups?.listed?.backups ?? [])
    .filter((each) => isOwn(each) && each.keys > 0 && Date.parse(each.createdAt) < story.since)
    .toSorted((one, other) => Date.parse(other.createdAt) - Date.parse(one.createdAt));
  // A restore or its undo saves the data that somebody wanted to get rid of.
  const backup = before.find(({ incident }) => !incident) ?? before[0];
  const mayBeInFile = isFlush && story.hadAppendOnlyFile;
  const file = mayBeInFile ? ' Its append-only file may still have them, until the next rewrite.' : '';
  if (backup !== undefined) {
    const age = duration(story.since - Date.parse(backup.createdAt));
    const says = `The last backup has ${plural(backup.keys, 'key')}, from ${age} before.${file}`;
    return { says, step: restore(backup.id) };
  }
  const isListed = backups !== null && backups.listed !== null;
  const none = isListed ? 'This project has no backup of them.' : "It isn't known yet whether there is a backup.";
  const says = `${none}${file}`;
  if (!mayBeInFile) return { says, step: isListed ? advice(nothingToRestore) : commandStep('rediscue backup list') };
  const which = ['--before-command', by, ...only].join(' ');
  return {
    says,
    step: advice(
      `Copy the server's data folder now. Restore the copy with \`rediscue backup restore\` and \`${which}\``,
    ),
  };
}

/** An archive that ended longer before the loss was not running. */
const archiveLagMs = 120_000;
const nothingToRestore =
  "If your provider or the server's disk has a snapshot, restore that. Otherwise let your app write the keys again";
