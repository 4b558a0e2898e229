import { isRediscueError } from '../../../common/errors/errors.ts';
import { plural } from '../../../common/text/plural.ts';
import { printable } from '../../../common/text/printable.ts';
import type { Target } from '../../../redis/target/index.ts';
import { originOf } from '../catalogue/identity.ts';
import { namesOf } from '../catalogue/index.ts';
import { askPrimaries } from '../sources/ask-primaries.ts';
import { findSources } from '../sources/find.ts';
import type { BackupToRead } from './dumps.ts';
import { extraContent } from './extras.ts';
import { namesText } from './key-names.ts';

/**
 * What a restore to another server doesn't bring along; empty for the server of the backup. The old server is not
 * asked: the credentials are those of the new one.
 */
export async function leftBehindLines(target: Target, backup: BackupToRead, isPointInTime: boolean): Promise<string[]> {
  const { manifest, signal } = backup;
  if (namesOf(originOf(target), new Set([manifest.target])).length > 0) return [];
  // A cluster may be named by any of its nodes, and a primary by its Sentinels.
  const servers = (await findSources(target, signal)).flatMap(({ candidates }) => candidates);
  if (manifest.shards.some(({ source }) => servers.some(({ endpoint }) => endpoint.subject === source.server)))
    return [];
  const names = await missingUsers(target, backup);
  const count = names.length;
  return [
    `Writes to ${manifest.target} since this ${isPointInTime ? 'point in time' : 'backup'} are not included. If you ` +
      'are moving from that server, stop all its writers before the last backup.',
    ...(count === 0
      ? []
      : [
          `${target.fact.name} lacks ${plural(count, 'user')} of the old server: ${namesText({ count, names })}. ` +
            'Users and settings are not restored.',
        ]),
  ];
}

/** Only those that are known to be missing. */
async function missingUsers(target: Target, { readable, manifest, signal }: BackupToRead): Promise<string[]> {
  const extra = manifest.extras.find(({ what }) => what === 'acl');
  if (extra === undefined) return [];
  const file = await extraContent(readable, extra, signal).catch((error: unknown) => {
    // The data can be restored without this file.
    if (isRediscueError(error) && !signal.aborted) return '';
    throw error;
  });
  const saved = String(file).match(/(?<=^user )\S+/gm) ?? [];
  const missing = new Set<string>();
  for await (const { replies } of askPrimaries(target, [['ACL', 'USERS']], signal)) {
    const users = Array.isArray(replies[0]) ? replies[0].map(String) : saved;
    for (const name of saved) if (!users.includes(name)) missing.add(printable(name));
  }
  return [...missing];
}
