import type { Scene } from '../scene.ts';
import { containerScenes } from './containers.ts';
import { keyScenes } from './keys.ts';
import { replicationScenes } from './replication.ts';
import { serverScenes } from './servers.ts';
import { settingScenes } from './settings.ts';
import { userScenes } from './users.ts';

export const scenes: readonly Scene[] = [
  ...keyScenes,
  ...settingScenes,
  ...userScenes,
  ...replicationScenes,
  ...[...serverScenes, ...containerScenes].map((scene): Scene => ({ ...scene, leavesNoTrace: true })),
];
