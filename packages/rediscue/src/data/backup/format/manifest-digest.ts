import { createHash } from 'node:crypto';

/** Of the contents of a manifest. */
export const digestOf = (manifest: object): string =>
  createHash('sha256').update(JSON.stringify(manifest)).digest('hex');
