import { quoted } from '../../common/quoted.ts';
import { age, plural } from '../../common/text/layout.ts';
import { type NewestBackup, newestBackup } from '../../data/backup/newest-of-stack.ts';
import { again } from '../../stack/again.ts';
import type { MissingData, StackStatus } from '../../stack/contract.ts';
import type { OpenedStack } from '../../stack/open-stack.ts';
import type { World } from '../command.ts';
import { withProblems } from './with-problems.ts';

/** A stack that has lost data is not healthy: that comes first, with the command that restores it. */
export async function withMissingData(
  status: StackStatus,
  { shown, stack }: OpenedStack,
  world: World,
): Promise<StackStatus> {
  if (status.missing.length === 0) return status;
  const problems = [
    ...status.missing.map(missingText),
    backupText(await newestBackup(stack, world), shown),
    `If you don't need the data: ${again('up', shown)} --detach --accept-data-loss`,
  ];
  return withProblems(status, problems);
}

function missingText({ servers, keys, at, left }: MissingData): string {
  const held = `${servers.join(' and ')} had ${plural(keys, 'key')} ${agoOf(at)}`;
  const rest = left === 0 ? 'none' : `only ${left.toLocaleString('en-US')}`;
  return `Data is missing: ${held}, but ${rest} after the next start.`;
}

function backupText(backup: NewestBackup | null, shown: string): string {
  if (backup === null) return '`rediscue backup list` shows no backup of this stack.';
  const { id, at, keys, isEncrypted } = backup;
  const key = isEncrypted ? ' (it is encrypted: add --identity or --passphrase-file)' : '';
  const found = `The newest backup has ${plural(keys, 'key')} and was made ${agoOf(at)}.`;
  return `${found} Restore it${key}: rediscue backup restore ${id} --to ${quoted(shown)}`;
}

const agoOf = (at: string): string => `${age((Date.now() - Date.parse(at)) / 1000)} ago`;
