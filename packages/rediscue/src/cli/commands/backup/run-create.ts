import { errors } from '../../../common/errors/errors.ts';
import { bytes, parseBytes } from '../../../common/text/bytes.ts';
import { milliseconds, plural } from '../../../common/text/layout.ts';
import { printable } from '../../../common/text/printable.ts';
import { quoted } from '../../../common/text/quoted.ts';
import { jsonText } from '../../../common/values/json.ts';
import { shortId } from '../../../data/backup/catalogue/identity.ts';
import { total } from '../../../data/backup/format/contents.ts';
import type { GoneFolder } from '../../../data/backup/stores/known-folder.ts';
import { backUp } from '../../../data/commands/backup-create.ts';
import { asking } from '../../callbacks.ts';
import type { Call, Outcome, World } from '../../command.ts';
import { sentences } from '../../sentences.ts';
import { newerLines } from './newer-data.ts';
import type { createOptions } from './options.ts';
import { shrunkWarning } from './shrunk-warning.ts';

/** A server gives up a replica that takes nothing for a minute, and what we take comes in pieces of two mebibytes. */
const minRate = 64_000;

export async function runCreate(
  { arguments: [text], options }: Call<typeof createOptions>,
  world: World,
): Promise<Outcome> {
  const { document, manifest, store, fuller, isEmptied } = await backUp(
    {
      target: text,
      store: options.store,
      recipients: options.recipient,
      passphraseFile: options['passphrase-file'],
      incident: options.incident,
      maxPerSecond: rateOf(options['max-rate']),
      ...asking(world, question),
    },
    world,
  );
  if (options.json) return { status: 0, stdout: jsonText(document) };
  const { keys, stored } = total(manifest);
  const from = manifest.shards.map((shard) => `${shard.source.role} ${shard.source.server}`).join(', ');
  const lines = [
    `Saved backup ${manifest.id}`,
    `${plural(keys, 'key')} from ${from}, saved as ${bytes(stored)} in ${store} ` +
      `(${milliseconds(manifest.durationMs)})`,
    ...(manifest.isDuringRestore
      ? ['A restore is running, so this backup may have only a part of the data. `latest` never means it.']
      : []),
    ...newerLines(manifest),
    ...shrunkWarning(manifest, fuller),
    ...manifest.notSaved.map(({ what, why }) => `Not saved: ${what} (${why})`),
    `Check${process.platform === 'win32' ? ' in WSL' : ''} that it can be restored: ` +
      `rediscue backup verify ${[shortId(manifest.id), ...whereAndKey(options)].join(' ')}`,
    '',
  ];
  return { status: 0, stdout: sentences(lines.join('\n'), world.stdout), hasWarning: isEmptied };
}

const question = ({ address }: GoneFolder): string =>
  `The earlier backups are gone from ${address}. Its disk may not be mounted.\n\nStart a new store there?`;

/** Options that a later command needs as well. */
function whereAndKey({
  store,
  recipient,
  'passphrase-file': passphrase,
}: Call<typeof createOptions>['options']): string[] {
  return [
    ...(store === undefined ? [] : ['--store', quoted(store)]),
    ...(passphrase === undefined ? [] : ['--passphrase-file', quoted(passphrase)]),
    ...(recipient.length === 0 ? [] : ['--identity', 'FILE']),
  ];
}

/** Throws `cli/bad-value`. */
function rateOf(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  const rate = parseBytes(text);
  if (rate === null || rate < minRate)
    throw errors.badValue({
      option: '--max-rate',
      value: printable(text),
      right: 'Use a size such as 50MiB, and at least 64KiB.',
    });
  return rate;
}
