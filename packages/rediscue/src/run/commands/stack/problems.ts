import { statfsSync } from 'node:fs';
import type { Context } from '../../../common/command/context.ts';
import { age, plural } from '../../../common/text/layout.ts';
import { quoted } from '../../../common/text/quoted.ts';
import { type NewestBackup, newestBackup } from '../../../data/backup/catalogue/newest-of-stack.ts';
import { fewDaysLeft } from '../../../stack/certificates/index.ts';
import { stackCommand } from '../../../stack/command-text.ts';
import type { MissingData, StackStatus } from '../../../stack/contract.ts';
import { layout } from '../../../stack/layout.ts';
import type { OpenedStack } from '../../../stack/open-stack.ts';

export interface StackProblem {
  text: string;
  /** What fixes it. It completes the text. */
  command?: string;
}

/** Servers refuse writes when they can't save them. */
const minFreeBytes = 1024 * 1024;

/** Adds the problems that the servers don't report. They come first, and a stack that has one is not healthy. */
export async function withAllProblems(
  ofServers: StackStatus,
  opened: OpenedStack,
  context: Context,
): Promise<{ status: StackStatus; problems: StackProblem[] }> {
  const problems: StackProblem[] = [
    ...(await dataLoss(ofServers.missing, opened, context)),
    ...fullDisk(opened),
    ...(await expiringCertificate(opened)),
    ...ofServers.problems.map((text) => ({ text })),
  ];
  const status: StackStatus = {
    ...ofServers,
    status: ofServers.status === 'healthy' && problems.length > 0 ? 'degraded' : ofServers.status,
    problems: problems.map(({ text, command }) => (command === undefined ? text : `${text} ${command}`)),
  };
  return { status, problems };
}

async function dataLoss(
  missing: readonly MissingData[],
  { shown, stack }: OpenedStack,
  context: Context,
): Promise<StackProblem[]> {
  if (missing.length === 0) return [];
  return [
    ...missing.map(missingKeys),
    restoreAdvice(await newestBackup(stack, context), shown),
    { text: "If you don't need the data:", command: `${stackCommand('up', shown)} --detach --accept-data-loss` },
  ];
}

function missingKeys({ servers, keys, at, left }: MissingData): StackProblem {
  const held = `${servers.join(' and ')} had ${plural(keys, 'key')} ${agoOf(at)}`;
  const rest = left === 0 ? 'none' : `only ${left.toLocaleString('en-US')}`;
  return { text: `Data is missing: ${held}, but ${rest} after the next start.` };
}

function restoreAdvice(backup: NewestBackup | null, shown: string): StackProblem {
  if (backup === null) return { text: '`rediscue backup list` shows no backup of this stack.' };
  const { id, at, keys, isEncrypted } = backup;
  const key = isEncrypted ? ' (it is encrypted: add --identity or --passphrase-file)' : '';
  return {
    text: `The newest backup has ${plural(keys, 'key')} and was made ${agoOf(at)}. Restore it${key}:`,
    command: `rediscue backup restore ${id} --to ${quoted(shown)}`,
  };
}

const agoOf = (at: string): string => `${age((Date.now() - Date.parse(at)) / 1000)} ago`;

function fullDisk({ folder }: OpenedStack): StackProblem[] {
  const { bavail, bsize } = statfsSync(folder);
  if (bavail * bsize >= minFreeBytes) return [];
  return [{ text: 'The disk is full: free some space, and the stack goes on by itself.' }];
}

/** Servers keep running with an expired certificate, but new connections fail. */
async function expiringCertificate({ folder, shown, stack }: OpenedStack): Promise<StackProblem[]> {
  const daysLeft = stack.tls ? await fewDaysLeft(layout(folder)) : null;
  if (daysLeft === null) return [];
  const expiry = daysLeft < 0 ? 'has expired' : `expires in ${plural(daysLeft, 'day')}`;
  return [{ text: `The certificate ${expiry}. Renew it:`, command: stackCommand('up', shown) }];
}
