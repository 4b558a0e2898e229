import type { DataScene } from '../scene.ts';
import { archiveScenes } from './archive.ts';
import { backupScenes } from './backups.ts';
import { keyScenes } from './keys.ts';
import { restoreScenes } from './restores.ts';

export const dataScenes: readonly DataScene[] = [...backupScenes, ...restoreScenes, ...archiveScenes, ...keyScenes];
