import type { Manifest } from '../../../data/backup/format/manifest.ts';

/** What a scratch server that loaded a backup has shown. */
export const matchText = ({ isCompared = true }: { isCompared?: boolean | undefined }): string =>
  isCompared
    ? 'All data matches.'
    : 'The server loaded all data. Some of it was not compared: it is newer than this version of Rediscue, or ' +
      'belongs to a module.';

/** Lines about parts of a backup that this version of Rediscue could save, but not analyse. */
export const newerLines = ({ shards }: Pick<Manifest, 'shards'>): string[] =>
  shards.flatMap(({ notAnalysed, source }) =>
    notAnalysed
      ? [
          `Some data of ${source.server} is newer than this version of Rediscue (${notAnalysed.why}). ` +
            'All of it is in the backup, but it was not analysed, so the number of keys may be wrong.',
        ]
      : [],
  );
