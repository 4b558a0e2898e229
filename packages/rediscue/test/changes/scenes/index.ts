import type { Scene } from '../scene.ts';
import { containerScenes } from './containers.ts';
import { serverFaults, settingFaults } from './faults.ts';
import { keyScenes } from './keys.ts';
import { replicationScenes } from './replication.ts';
import { restartScenes } from './restarts.ts';
import { serverScenes } from './servers.ts';
import { settingScenes } from './settings.ts';
import { userScenes } from './users.ts';

const withoutTrace = (scene: Scene): Scene => ({ ...scene, leavesNoTrace: true });

export const scenes: readonly Scene[] = [
  ...keyScenes,
  ...settingScenes,
  ...userScenes,
  ...replicationScenes,
  ...[...serverScenes, ...containerScenes].map(withoutTrace),
];

/** What is drawn for servers with a past. `settings` includes users and roles. */
export const areas: Readonly<Record<string, readonly Scene[]>> = {
  settings: [...settingScenes, ...userScenes, ...replicationScenes, ...settingFaults],
  servers: [...serverScenes.map(withoutTrace), ...serverFaults, ...restartScenes],
  keys: keyScenes,
};
