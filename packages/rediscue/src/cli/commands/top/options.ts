import type { Options } from '../../command.ts';

export const orders = ['cost', 'time', 'calls', 'bytes', 'growth'] as const;
export type Order = (typeof orders)[number];

export const options = {
  once: { type: 'boolean', what: 'Print one table and exit.' },
  window: { type: 'string', value: 'DURATION', default: '3s', what: 'Measure each table over this time.' },
  'no-sample': { type: 'boolean', what: 'Never use MONITOR. Most lines then have no keys.' },
  sort: { type: 'string', value: 'COLUMN', choices: orders, default: 'cost', what: 'Cost is time and bytes together.' },
  context: {
    type: 'string',
    value: 'NAME',
    what: 'Name clients by their pods in the Kubernetes cluster of this context. In a pod, use in-cluster.',
  },
  namespace: {
    type: 'string',
    value: 'NS',
    what: "With --context: your app's namespace. Default: that of the context.",
  },
  json: { type: 'boolean', what: 'Print one window as JSON, and exit.' },
} as const satisfies Options;
