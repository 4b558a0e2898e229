import { mkdir, rm, writeFile } from 'node:fs/promises';
import { join, relative } from 'node:path';
import type { Page } from 'playwright-core';
import { hideFolder } from '../../common/files/keep-private.ts';
import { hideSecrets } from '../../common/secrets/known-secrets.ts';
import { masker } from '../../common/secrets/mask-log.ts';
import type { Subject } from '../subject.ts';

const maxLength = 200;
const timeoutMs = 5000;

/** What a page shows when a step fails: its text, and a picture in a file that only this user can read. */
export async function evidence(page: Page, advice: string | null, { folder }: Subject): Promise<string> {
  const text = String(await page.evaluate('document.body.innerText').catch(() => ''));
  const shown = masker([])(text, maxLength);
  const { origin, pathname } = URL.canParse(page.url()) ? new URL(page.url()) : { origin: '', pathname: '' };
  const says = shown === '' ? 'is empty' : `says: ${shown}`;
  const place = /^https?:/.test(origin) ? [hideSecrets(`${origin}${pathname} ${says}`)] : [];
  const file = await screenshot(page, join(folder, '.rediscue', 'verify'));
  return [
    ...(advice === null ? [] : [advice]),
    ...place,
    ...(file === null ? [] : [`Screenshot: ${relative(folder, file)}`]),
  ].join('\n');
}

/** Null: the browser can't take one, or the folder can't be written. The failure itself matters more. */
async function screenshot(page: Page, home: string): Promise<string | null> {
  const file = join(home, 'failure.png');
  try {
    const image = await page.screenshot({ timeout: timeoutMs });
    await mkdir(home, { recursive: true, mode: 0o700 });
    hideFolder(home);
    // An older file would keep its permissions.
    await rm(file, { force: true });
    await writeFile(file, image, { mode: 0o600, flag: 'wx' });
    return file;
  } catch {
    return null;
  }
}
