import type { Scene } from '../scene.ts';

const on = ['container'] as const;
/** Its data is only in the container's own files. */
const withoutVolume = { volume: null, user: null, 'health-cmd': null };

/** Changes of the container that Redis runs in. */
export const containerScenes: readonly Scene[] = [
  { command: 'run restart-container', on },
  {
    command: 'run restart-container',
    situation: 'no persistence',
    on,
    container: { config: { appendonly: 'no', save: '""' } },
  },
  { command: 'run recreate-container', on },
  { command: 'run recreate-container', situation: 'no volume', on, container: { options: withoutVolume } },
  {
    command: 'run recreate-container',
    situation: 'no volume, no persistence',
    on,
    container: { options: withoutVolume, config: { appendonly: 'no', save: '""' } },
  },
  { command: 'run publish-port', on, container: { options: { publish: '0.0.0.0:6379:6379' } } },
  {
    command: 'run remove-duplicate-container',
    on,
    container: { name: 'old-redis' },
    // The other container has fewer keys, and the guard says so.
    exits: [0, 1],
    prepare: async ({ stage: { machine } }) => {
      await machine?.engine.serve('shop-redis', { ready: false }).catch(() => 'the engine refuses to start it');
      // Podman has removed the other one's port with it.
      await machine?.engine.podman('network', 'reload', 'old-redis');
    },
  },
];
