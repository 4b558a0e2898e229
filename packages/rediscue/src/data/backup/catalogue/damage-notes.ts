// `diagnose` only knows the store of rediscue.yaml. So a project notes each other store in which damage was found.

import { readFileSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { hideFolder } from '../../../common/files/keep-private.ts';
import { writeWhole } from '../../../common/files/whole-file.ts';
import { signalWithin } from '../../../common/time/deadline.ts';
import { jsonText } from '../../../common/values/json.ts';
import type { BackupStore } from '../stores/index.ts';
import { damagedIn } from './condition.ts';

const patienceMs = 10_000;

const fileIn = (project: string): string => join(project, '.rediscue', 'damaged-backups', 'stores.json');

/** The addresses of the noted stores. */
export function notedStores(project: string): string[] {
  try {
    const noted: unknown = JSON.parse(readFileSync(fileIn(project), 'utf8'));
    return Array.isArray(noted) ? noted.filter((each) => typeof each === 'string') : [];
  } catch {
    return [];
  }
}

/** Called after a backup was checked. It never fails: the result of the check matters more. */
export async function noteDamage(store: BackupStore, project: string, signal: AbortSignal): Promise<void> {
  try {
    const isDamaged = (await damagedIn(store, signalWithin(patienceMs, signal))).length > 0;
    const noted = notedStores(project);
    // Earlier releases noted a bucket without its settings.
    const stores = noted.filter((each) => each !== store.fullAddress && each !== store.address);
    if (isDamaged) stores.push(store.fullAddress);
    else if (stores.length === noted.length) return;
    const file = fileIn(project);
    await mkdir(dirname(file), { recursive: true, mode: 0o700 });
    hideFolder(dirname(file));
    await writeWhole(file, jsonText(stores));
  } catch {
    // The store itself has the mark, and `backup list` shows it.
  }
}
