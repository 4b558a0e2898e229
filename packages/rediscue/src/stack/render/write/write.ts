import { chmod, copyFile, mkdir, realpath } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { isSystemError, reason } from '../../../common/errors/system-error.ts';
import { hideFromBuilds } from '../../../common/files/keep-private.ts';
import { writeWhole } from '../../../common/files/whole-file.ts';
import { giveBack } from '../../../common/os/file-owner.ts';
import { jsonText } from '../../../common/values/json.ts';
import { renderErrors } from '../errors.ts';
import { digest, type PlannedFile, readRecord, recordName } from './plan.ts';

/** The user's version stays beside the new file. */
export const copyOf = (path: string): string => `${path}.before-render`;

/** Writes the planned files, each completely or not at all. Throws `render/not-written`. */
export async function writeFiles(folder: string, planned: readonly PlannedFile[]): Promise<void> {
  const record = await readRecord(folder);
  let written = 0;
  // Secrets have a folder of their own.
  const secrets = planned.flatMap(({ path, secret }) => (secret ? path.replace(/\/[^/]*$/, '') : []));
  for (const path of new Set(secrets)) hideFromBuilds(join(folder, path));
  for (const each of planned) {
    const file = join(folder, each.path);
    if (each.state !== 'same' && each.state !== 'kept') {
      await orRefuse(file, written, () => write(file, each));
      written += 1;
    }
    if (!each.secret) record.files[each.path] = digest(each.text);
  }
  const file = join(folder, recordName);
  if (Object.keys(record.files).length > 0) await orRefuse(file, written, () => writeWhole(file, jsonText(record)));
  giveBack(file);
}

async function write(path: string, { text, state, executable, secret, mounted }: PlannedFile): Promise<void> {
  await mkdir(dirname(path), { recursive: true });
  // A symbolic link stays.
  const file = await realpath(path).catch(() => path);
  // As bytes, because it may not be UTF-8.
  if (state === 'edited') await copyFile(file, copyOf(path));
  await writeWhole(file, text);
  if (mounted) await chmod(dirname(file), 0o700);
  if (!secret || mounted) await chmod(file, executable ? 0o755 : 0o644);
  giveBack(file);
  if (state === 'edited') giveBack(copyOf(path));
}

async function orRefuse(file: string, written: number, act: () => Promise<void>): Promise<void> {
  try {
    await act();
  } catch (error) {
    if (!isSystemError(error)) throw error;
    throw renderErrors.notWritten({ file, why: reason(error), written }, { cause: error });
  }
}
