import type { Options } from './command.ts';

/** For commands that can reach a Redis in Kubernetes: see `runInCluster`. `diagnose` has its own. */
export const contextOptions = {
  context: {
    type: 'string',
    value: 'NAME',
    what: 'Reach Redis in the Kubernetes cluster of this context in your kubeconfig, by port forwarding.',
  },
  namespace: {
    type: 'string',
    value: 'NS',
    what: 'With --context: the namespace of your app, or of Redis. Default: that of the context.',
  },
} as const satisfies Options;
