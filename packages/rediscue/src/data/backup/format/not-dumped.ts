import type { Manifest } from './manifest.ts';

/** Data of modules that a backup lacks if it was read key by key. Manifests store these names in `notSaved`. */
export const notDumped = { indexes: 'search indexes', rules: 'compaction rules' };

export const notDumpedLines = ({ notSaved }: Manifest): string[] =>
  notSaved
    .filter(({ what }) => Object.values(notDumped).includes(what))
    .map(({ what, why }) => `Not in the backup: ${what}. When it was made, ${why}.`);
