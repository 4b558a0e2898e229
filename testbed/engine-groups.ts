import { existsSync, readdirSync, rmdirSync, statSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { isAbandoned, owner } from './abandoned.ts';

/** Name of the control group for the containers of an engine in this process. */
export const engineGroup = (number: number): string => `rediscue-engine-${owner()}-${number}`;

/** All of our groups, including those that limit one process. */
const prefixes = ['rediscue-', 'rediscue-engine-', 'rediscue-try-'];

/**
 * Control groups outlive their processes, and cannot be removed before these have exited. Also removes those of killed
 * runs.
 */
export function removeGroups(name?: string): true {
  const top = '/sys/fs/cgroup';
  if (!existsSync(top)) return true;
  const parents = [top, ...readdirSync(top).map((controller) => join(top, controller))].filter((parent) =>
    statSync(parent).isDirectory(),
  );
  const groups = parents.flatMap((parent) =>
    readdirSync(parent).flatMap((group) =>
      group === name || prefixes.some((prefix) => isAbandoned(group, prefix)) ? join(parent, group) : [],
    ),
  );
  for (const group of groups) inTree(group, thaw);
  // Processes of a killed run exit in their own time.
  for (const group of groups) inTree(group, basename(group) === name ? rmdirSync : removeIfEmpty);
  return true;
}

/** The innermost folders first. */
function inTree(folder: string, act: (folder: string) => void): void {
  for (const entry of readdirSync(folder, { withFileTypes: true }))
    if (entry.isDirectory()) inTree(join(folder, entry.name), act);
  act(folder);
}

/** Frozen processes only exit after they are thawed (control groups version 1). */
function thaw(group: string): void {
  const state = join(group, 'freezer.state');
  if (existsSync(state)) writeFileSync(state, 'THAWED');
}

function removeIfEmpty(group: string): void {
  try {
    rmdirSync(group);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EBUSY' && (error as NodeJS.ErrnoException).code !== 'ENOENT')
      throw error;
  }
}
