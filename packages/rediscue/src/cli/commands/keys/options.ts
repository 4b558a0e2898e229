import type { Options } from '../../command.ts';
import { contextOptions } from '../../context-option.ts';
import { decryption, store } from '../backup/options.ts';

export const options = {
  match: { type: 'string', value: 'PATTERN', example: "'cart:*'", what: 'Only include keys that match this pattern.' },
  sample: {
    type: 'string',
    value: 'KEYS',
    example: '100000',
    what: 'On a live server: check this many random keys, and estimate the rest.',
  },
  fast: { type: 'boolean', what: 'On a live server: finish sooner. Other clients may wait up to 3 ms at a time.' },
  'max-cpu': {
    type: 'string',
    value: 'PERCENT',
    example: '10%',
    what: 'On a live server: use at most this share of its time. Default: only its idle time.',
  },
  'via-replication': {
    type: 'boolean',
    what:
      'On a live server: read a snapshot like a replica does, and count every element. The server needs free ' +
      'memory for the fork.',
  },
  primary: { type: 'boolean', what: 'Use the primary, even if there is a replica.' },
  store,
  ...decryption,
  diff: { type: 'boolean', what: 'Compare two sources, and show what grew.' },
  html: {
    type: 'string',
    value: 'FILE',
    complete: 'file',
    what: 'Write a flame graph of the memory to this HTML file.',
  },
  top: {
    type: 'string',
    value: 'LINES',
    example: '20',
    what: 'Show this many prefixes and keys, and also types, expiry and all advice.',
  },
  'whole-names': { type: 'boolean', what: 'Show session IDs and tokens in key names, instead of *.' },
  ...contextOptions,
  json: { type: 'boolean', what: 'Print JSON, with whole key names.' },
} as const satisfies Options;
