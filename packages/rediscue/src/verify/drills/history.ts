import { appendFileSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { hideFolder } from '../../common/files/keep-private.ts';
import { writeWhole } from '../../common/files/whole-file.ts';
import { keepOwner } from '../../common/os/file-owner.ts';
import type { DrillTrace } from '../../facts/servers/harm.ts';
import { readTraces, tracesFile } from '../../run/diagnose/drill-traces.ts';
import type { DrillEntry, DrillHistory, Trend } from './contract.ts';

/** The folder with a project's drill history, and the plan of a network that is cut. */
export const drillsOf = (project: string): string => join(project, '.rediscue', 'drills');
const fileOf = (project: string): string => join(drillsOf(project), 'history.jsonl');

/** Makes the folder, out of reach for `git add` and for other users. */
export function makeDrillsFolder(project: string): string {
  const folder = drillsOf(project);
  if (existsSync(folder)) return folder;
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  // After a drill as root, the next one may be that of the project's own user.
  for (const each of [dirname(folder), folder]) keepOwner(each);
  hideFolder(folder);
  return folder;
}

/** Throws a system error where the project can't be written. */
export function addToHistory(project: string, entry: DrillEntry): void {
  makeDrillsFolder(project);
  const file = fileOf(project);
  const isNew = !existsSync(file);
  // A line that was cut off in the middle stays a line of its own.
  appendFileSync(file, `${isNew ? '' : '\n'}${JSON.stringify(entry)}`, { mode: 0o600 });
  if (isNew) keepOwner(file);
}

const maxTraces = 100;

/** Adds or updates what a drill did. Rejects with a system error where the project can't be written. */
export async function saveTrace(project: string, trace: DrillTrace): Promise<void> {
  makeDrillsFolder(project);
  const others = readTraces(project).filter(({ from }) => from !== trace.from);
  await writeWhole(tracesFile(project), JSON.stringify([...others, trace].slice(-maxTraces)));
  keepOwner(tracesFile(project));
}

/** All drills of a project, the newest first. */
export function readHistory(project: string): DrillEntry[] {
  if (!existsSync(fileOf(project))) return [];
  const lines = readFileSync(fileOf(project), 'utf8').split('\n');
  return lines.flatMap(entryOf).toSorted((one, other) => other.at.localeCompare(one.at));
}

function entryOf(line: string): DrillEntry[] {
  try {
    return [JSON.parse(line)];
  } catch {
    return [];
  }
}

/** Removes the drills of a stack that is deleted, and the folder if nothing else is there. */
export function forgetDrills(project: string, target: string): void {
  const kept = readHistory(project).filter((entry) => entry.target !== target);
  if (!existsSync(fileOf(project))) return;
  rmSync(fileOf(project));
  if (kept.length === 0) rmSync(tracesFile(project), { force: true });
  for (const entry of kept) addToHistory(project, entry);
  const folder = drillsOf(project);
  if (readdirSync(folder).every((name) => name === '.gitignore')) rmSync(folder, { recursive: true });
}

const maxCompared = 10;

/** How the recovery time of each drill develops. `entries`: the newest first. */
function trendsOf(entries: readonly DrillEntry[]): Trend[] {
  const groups = Map.groupBy(entries, ({ drill, target }) => JSON.stringify([drill, target]));
  return [...groups.values()].map((group) => {
    const [{ drill, target }] = group as [DrillEntry];
    const [last, ...before] = group.flatMap(({ recoveryMs }) => recoveryMs ?? []);
    return {
      drill,
      target,
      runs: group.length,
      failed: group.filter(({ passed }) => !passed).length,
      lastMs: last ?? null,
      medianBeforeMs: median(before.slice(0, maxCompared)),
    };
  });
}

function median(values: readonly number[]): number | null {
  const sorted = values.toSorted((a, b) => a - b);
  const half = sorted.length / 2;
  const middle = sorted.slice(Math.ceil(half) - 1, Math.floor(half) + 1);
  return middle.length === 0 ? null : middle.reduce((sum, each) => sum + each, 0) / middle.length;
}

/** How the history names a stack. */
export const stackName = (shown: string): string => (shown === '.rediscue' ? 'local stack' : `local stack in ${shown}`);

/** All drills of a project, and how their times develop. */
export function drillHistory(project: string): DrillHistory {
  const drills = readHistory(project);
  return { schema: 1, drills, trends: trendsOf(drills) };
}
