import { join } from 'node:path';
import { whyOf } from '../engine/index.ts';
import { type RunRecord, runsOf } from '../journal/records.ts';
import { keepStarts, keptStarts, seenStarts } from '../saving/arguments.ts';
import type { RunContext } from './contract.ts';
import { survey } from './survey.ts';

/**
 * A server that has restarted since the run has another `run_id`. Only a diagnosis shows the files of its container.
 * If that fails, the roles still have to change, so this returns a note.
 */
export async function renewStarts(
  { id, operations, named }: Pick<RunRecord, 'id' | 'operations' | 'named'>,
  again: string | undefined,
  context: RunContext,
): Promise<string[]> {
  const folder = join(runsOf(context.folder), id);
  const kept = keptStarts(folder);
  const changesRoles = operations.some(({ kind }) => kind === 'fail-over' || kind === 'replicate');
  const changesPassword = operations.some(({ kind }) => kind === 'set-passwords');
  const files = new Set(
    Object.values(kept).flatMap(
      ({ roleFile, roleCommand, mounted }) => (changesRoles ? (roleFile ?? roleCommand?.file) : mounted) ?? [],
    ),
  );
  if (!(changesRoles || changesPassword) || files.size === 0) return [];
  try {
    const { all } = await survey(again ?? named, context);
    keepStarts(folder, Object.assign({}, ...all.targets.map((view) => seenStarts(view, context.folder)), kept));
    return [];
  } catch (error) {
    if (context.signal.aborted) throw error;
    // A step that can't save a password says so itself.
    if (!changesRoles) return [];
    return [
      `Rediscue couldn't inspect the containers: ${whyOf(error)}. A server that has restarted since the run may not ` +
        `keep its role. Before the next restart, check \`replicaof\` in ${[...files].join(' and ')}.`,
    ];
  }
}
