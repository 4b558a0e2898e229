import { defaultRetention } from '../../../config/default-retention.ts';
import type { DecryptionKeys } from '../../../data/backup/encryption/index.ts';
import type { Call, Options } from '../../command.ts';
import { contextOptions } from '../../context-option.ts';

export const store = {
  type: 'string',
  value: 'STORE',
  complete: 'folder',
  what:
    'Where the backups are: a folder, or s3://bucket/prefix. Default: `backup.store` in rediscue.yaml, or ' +
    './redis-backups.',
} as const;
export const json = { type: 'boolean', what: 'Print one JSON document.' } as const;
const encryption = {
  recipient: {
    type: 'string',
    value: 'KEY',
    many: true,
    what: 'Encrypt the backup for this age public key (age1…), or for the keys in this file.',
  },
  'passphrase-file': {
    type: 'string',
    value: 'FILE',
    complete: 'file',
    what: 'Encrypt the backup with the passphrase in the first line of this file.',
  },
} as const;
export const decryption = {
  identity: {
    type: 'string',
    value: 'FILE',
    complete: 'file',
    many: true,
    what: 'File with the private key for an encrypted backup, as written by age-keygen.',
  },
  'passphrase-file': {
    type: 'string',
    value: 'FILE',
    complete: 'file',
    what: 'File with the passphrase for an encrypted backup.',
  },
} as const;

export const decryptionKeys = (options: Call<typeof decryption>['options']): DecryptionKeys => ({
  identityFiles: options.identity,
  passphraseFile: options['passphrase-file'],
});

export const scratchOptions = {
  server: {
    type: 'string',
    value: 'PROGRAM',
    complete: 'file',
    what:
      'The redis-server or valkey-server that loads the backup. Default: `stack.server` in rediscue.yaml, or the ' +
      'installed one.',
  },
  scratch: {
    type: 'string',
    value: 'DIR',
    complete: 'folder',
    what: "Folder with enough space for the unpacked snapshot. Default: the system's temporary folder.",
  },
} as const;

export const createOptions = {
  store,
  ...encryption,
  incident: { type: 'boolean', what: 'Keep this backup for an incident: `prune` never deletes it.' },
  'max-rate': {
    type: 'string',
    value: 'RATE',
    example: '50MiB',
    what: 'Read at most this much per second from the servers.',
  },
  ...contextOptions,
  json,
} as const satisfies Options;

export const listOptions = { store, json } as const satisfies Options;

export const verifyOptions = { store, ...decryption, ...scratchOptions, json } as const satisfies Options;

const count = (byDefault: number, what: string) =>
  ({ type: 'string', value: 'N', default: String(byDefault), what }) as const;

export const pruneOptions = {
  store,
  days: count(defaultRetention.days, 'Keep all backups from the last N days.'),
  least: count(defaultRetention.least, 'Keep the newest N verified backups of each target, at least 1.'),
  daily: count(defaultRetention.daily, 'Keep one backup for each of the last N days that have one.'),
  weekly: count(defaultRetention.weekly, 'The same for weeks, starting on Monday.'),
  monthly: count(defaultRetention.monthly, 'The same for months.'),
  yearly: count(defaultRetention.yearly, 'The same for years.'),
  'dry-run': { type: 'boolean', what: 'Show what would be deleted, but delete nothing.' },
  yes: { type: 'boolean', short: 'y', what: "Don't ask for confirmation." },
  json,
} as const satisfies Options;

export const drillOptions = {
  store,
  ...decryption,
  ...scratchOptions,
  'recovery-within': {
    type: 'string',
    value: 'DURATION',
    example: '15m',
    what: 'Exit with 1 if the restore takes longer than this.',
  },
  'loss-within': {
    type: 'string',
    value: 'DURATION',
    example: '24h',
    what: 'Exit with 1 if more than this much of the latest writes would be lost.',
  },
  json,
} as const satisfies Options;
