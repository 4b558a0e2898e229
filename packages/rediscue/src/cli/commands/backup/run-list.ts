import { bytes } from '../../../common/text/bytes.ts';
import { plural } from '../../../common/text/layout.ts';
import { numberText } from '../../../common/text/number-text.ts';
import { jsonText } from '../../../common/values/json.ts';
import { skippedLines } from '../../../data/backup/catalogue/skipped-lines.ts';
import { extraKinds } from '../../../data/backup/extras/index.ts';
import { total } from '../../../data/backup/format/contents.ts';
import type { KeptBackup } from '../../../data/backup/format/manifest.ts';
import { backupList, showBackup, storedBackups } from '../../../data/commands/backup-list.ts';
import type { Call, Outcome, World } from '../../command.ts';
import { listText } from './list-text.ts';
import { newerLines } from './newer-data.ts';
import type { listOptions } from './options.ts';

type ListCall = Call<typeof listOptions>;

const proof = ({ verified }: KeptBackup): string =>
  verified === null ? 'not verified' : `verified ${verified.verifiedAt.slice(0, 16).replace('T', ' ')} UTC`;

export async function runList({ options }: ListCall, world: World): Promise<Outcome> {
  const request = { store: options.store };
  if (options.json) {
    const document = await backupList(request, world);
    return { status: document.damaged.length === 0 ? 0 : 1, stdout: jsonText(document) };
  }
  const { store, ...listed } = await storedBackups(request, world);
  return {
    status: listed.damaged.length === 0 ? 0 : 1,
    stdout: listText(store.address, listed, world.stdout, Date.now()),
  };
}

export async function runShow({ arguments: [id = 'latest'], options }: ListCall, world: World): Promise<Outcome> {
  const { document, backup } = await showBackup({ store: options.store, backup: id }, world);
  if (options.json) return { status: 0, stdout: jsonText(document) };
  const { manifest } = backup;
  const { keys, stored, source } = total(manifest);
  const lines = [
    `${manifest.id}: ${proof(backup)}`,
    `${manifest.target}, ${manifest.server.software} ${manifest.server.version ?? ''}`.trimEnd(),
    `${plural(keys, 'key')}, ${bytes(stored)} (${bytes(source)} unpacked)`,
    ...manifest.shards.flatMap((shard) => [
      '',
      `${shard.file}, from ${shard.source.role} ${shard.source.server}`,
      `  replication ID ${shard.replicationId}, offset ${shard.offset}`,
      ...(shard.slots === null
        ? []
        : [`  slots ${shard.slots.map(([from, to]) => (from === to ? from : `${from}-${to}`)).join(', ')}`]),
      ...(shard.functions === 0 ? [] : [`  ${plural(shard.functions, 'function library', 'function libraries')}`]),
      ...shard.databases.map(
        ({ database, keys: count, expiring, types }) =>
          `  database ${database}: ${plural(count, 'key')}, ${numberText(expiring)} with a TTL${typesText(types)}`,
      ),
    ]),
    ...(manifest.extras.length === 0 ? [] : ['', 'Also saved:']),
    ...manifest.extras.map(({ what, file }) => `  ${extraKinds[what].words}: ${file}`),
    ...[...newerLines(manifest), ...skippedLines(backup)].flatMap((line) => ['', line]),
    ...manifest.notSaved.map(({ what, why }) => `  not saved: ${what} (${why})`),
  ];
  return { status: 0, stdout: `${lines.join('\n')}\n` };
}

/** Empty where no key could be analysed. */
function typesText(types: Readonly<Record<string, number>>): string {
  const counts = Object.entries(types).map(([type, number]) => `${numberText(number)} ${type}`);
  return counts.length === 0 ? '' : ` (${counts.join(', ')})`;
}
