import { plural } from '../../../common/text/plural.ts';
import { isInFuture } from '../../../common/time/duration.ts';
import { shortId } from './identity.ts';
import type { FoundBackup } from './index.ts';

/** The backups that `latest` skipped: damaged ones, those dated in the future, and those of other servers. */
export const skippedLines = (backup: FoundBackup): string[] => [
  ...damagedLines(backup),
  ...clockLines(backup),
  ...serverLines(backup),
];

function serverLines({ manifest, otherServers, newerElsewhere: newer }: FoundBackup): string[] {
  if (newer !== undefined)
    return [
      `Warning: the same data has a newer backup, made through ${newer.target}. To use that, name ` +
        `${shortId(newer.id)} instead of \`latest\`.`,
    ];
  if (otherServers === 0) return [];
  return [
    `This is a backup of ${manifest.target}. The store also has backups of ${plural(otherServers, 'other server')}: ` +
      'to use one of those, name its ID instead of `latest`.',
  ];
}

export function damagedLines({ manifest, skipped: [newest, ...others] }: FoundBackup): string[] {
  if (newest === undefined) return [];
  const more = others.length === 0 ? '' : ` and ${plural(others.length, 'more damaged backup')}`;
  return [
    `Warning: the newest backup, ${shortId(newest.id)}, is damaged: ${newest.why}. \`latest\` skips it${more}, and ` +
      `uses the older backup ${shortId(manifest.id)}.`,
  ];
}

function clockLines({ manifest: { id, createdAt }, future }: FoundBackup): string[] {
  if (isInFuture(createdAt, Date.now()))
    return [
      `Warning: backup ${shortId(id)} is dated in the future, so its age is unknown. Check the clock of this ` +
        'machine, and of the one that makes the backups.',
    ];
  if (future.length === 0) return [];
  return [
    `Warning: \`latest\` skips ${plural(future.length, 'backup')} dated in the future, and uses ${shortId(id)}. If ` +
      `the clock of this machine is behind, the newest backup is ${shortId(future[0]?.id ?? '')}.`,
  ];
}

/** The same for programs. */
export const skippedDocument = ({ skipped, future }: FoundBackup) => ({
  skippedDamaged: skipped.map(({ id }) => id),
  skippedFuture: future.map(({ id }) => id),
});
