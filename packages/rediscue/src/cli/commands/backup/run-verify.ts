import { milliseconds, plural } from '../../../common/text/layout.ts';
import { jsonText } from '../../../common/values/json.ts';
import { skippedLines } from '../../../data/backup/catalogue/skipped-lines.ts';
import { strayLines } from '../../../data/backup/restore/stray-keys.ts';
import { verifyStored } from '../../../data/commands/backup-verify.ts';
import { showing } from '../../callbacks.ts';
import type { Call, Outcome, World } from '../../command.ts';
import { sentences } from '../../sentences.ts';
import { matchText } from './newer-data.ts';
import { decryptionKeys, type verifyOptions } from './options.ts';
import { shrunkWarning } from './shrunk-warning.ts';

export async function runVerify(
  { arguments: [id = 'latest'], options }: Call<typeof verifyOptions>,
  world: World,
): Promise<Outcome> {
  const { store, server, scratch } = options;
  const request = { backup: id, store, server, scratch, ...decryptionKeys(options), ...showing(world) };
  const { document: verified, backup, fuller } = await verifyStored(request, world);
  if (options.json) return { status: 0, stdout: jsonText(verified) };
  const proof =
    `Restored ${plural(verified.keys, 'key')} to a temporary server (${verified.server}) in ` +
    `${milliseconds(verified.durationMs)}. ${matchText(verified)}`;
  const text = [
    `Verified backup ${verified.id}`,
    proof,
    ...strayLines(verified.strayKeys),
    ...skippedLines(backup),
    ...shrunkWarning(backup.manifest, fuller),
    '',
  ].join('\n');
  return { status: 0, stdout: sentences(text, world.stdout), hasWarning: backup.skipped.length > 0 };
}
