import { join } from 'node:path/posix';
import { placeText } from '../declared/places.ts';
import type { CauseFinding, EndpointView, TargetView } from '../define.ts';
import { fix, run } from '../fixes/index.ts';
import { hurt } from '../live/index.ts';
import { workingRivals } from './rivals.ts';

/** The setting that would work, if cached settings didn't hide it. */
export const hiddenByCache = (target: TargetView) =>
  workingRivals(target).find(({ rival }) => rival.by?.kind === 'cached');

/** Laravel's cached settings differ from the file that they were made from. */
export function cacheNotRenewed(at: EndpointView): CauseFinding | null {
  if (!at.isEntry) return null;
  const hidden = hiddenByCache(at.target);
  const rival = hidden?.rival ?? at.get('rivals')?.overridden.find(({ by }) => by?.kind === 'cached');
  if (rival?.by?.kind !== 'cached' || rival.place === null) return null;
  const { file } = rival.by;
  const written = placeText(rival.place);
  const common = {
    which: file,
    why: `${file} differs from ${rival.place.file}`,
    basis: 'seen',
    evidence: ['rivals', 'target'],
    where: [rival.place, { file }],
  } as const;
  const renew = fix(
    'Cache the settings again, and then restart your queue workers',
    run('php', join(file, '../../../artisan'), 'config:cache'),
  );
  if (hidden !== undefined)
    return {
      ...common,
      ...hurt(at, 'critical'),
      summary: `Laravel still uses its cached settings: ${file} ${hidden.does}. The setting in ${written} works.`,
      concerns: at.target.endpoints.map(({ subject }) => subject),
      remedies: renew,
    };
  return {
    ...common,
    severity: 'warning',
    explainsNothing: true,
    sparesApp: true,
    summary:
      `Laravel uses its cached settings in ${file}, but ${written} has ` +
      `${rival.differs === 'endpoint' ? 'another address' : 'other credentials'}.`,
    remedies: fix(`Check that ${written} matches the server, and only then run \`php artisan config:cache\``),
  };
}
