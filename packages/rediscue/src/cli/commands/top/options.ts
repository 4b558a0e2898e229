import type { Options } from '../../command.ts';
import { contextOptions } from '../../context-option.ts';

const orders = ['cost', 'time', 'calls', 'bytes', 'growth'] as const;
export type Order = (typeof orders)[number];

export const options = {
  once: { type: 'boolean', what: 'Print one table and exit.' },
  window: { type: 'string', value: 'DURATION', default: '3s', what: 'Measure each table over this time.' },
  'no-sample': { type: 'boolean', what: 'Never use MONITOR. Most lines then have no keys.' },
  sort: { type: 'string', value: 'COLUMN', choices: orders, default: 'cost', what: 'Cost is time and bytes together.' },
  ...contextOptions,
  json: { type: 'boolean', what: 'Print one window as JSON, and exit.' },
} as const satisfies Options;
