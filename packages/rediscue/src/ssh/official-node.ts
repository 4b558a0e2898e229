import { createHash } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Context } from '../common/command/context.ts';
import { reasonOf } from '../common/errors/request-error.ts';
import { httpCall } from '../common/network/http.ts';
import { withoutLogin } from '../common/network/url-login.ts';
import { mebibyte } from '../common/text/bytes.ts';
import { minuteMs } from '../common/time/duration.ts';
import { sshErrors } from './errors.ts';

/** The Node.js of bundles and images, and the one that `rediscue ssh` downloads. */
export const nodeVersion = '26.15.1';

/** `platform` is a name such as `linux-x64`. */
export const archiveName = (platform: string): string => `node-v${nodeVersion}-${platform}.tar.gz`;

/** The variable is the one that node-gyp reads. */
export function releaseUrl(name: string, environment: Context['environment']): URL {
  const mirror = (environment.NODEJS_ORG_MIRROR || 'https://nodejs.org/dist').replace(/\/+$/, '');
  if (!/^https?:\/\//.test(mirror) || !URL.canParse(mirror)) throw sshErrors.badMirror({});
  return new URL(`${mirror}/v${nodeVersion}/${name}`);
}

/** Downloads the official archive into `folder`, and returns its path. Its checksum is the published one. */
export async function downloadNode(
  platform: string,
  folder: string,
  context: Pick<Context, 'environment' | 'signal'>,
): Promise<string> {
  const name = archiveName(platform);
  const url = withoutLogin(releaseUrl(name, context.environment)).href;
  const get = async (file: string, timeoutMs: number): Promise<Buffer> => {
    const { ok, status, body, isCut } = await httpCall(releaseUrl(file, context.environment), {
      signal: context.signal,
      timeoutMs,
      maxBytes: 256 * mebibyte,
      // Mirrors send their downloads to a CDN.
      mayLeaveHost: true,
      mayFollow: (from, to) => from.protocol === 'http:' || to.protocol === 'https:',
    }).catch((error: unknown) => {
      context.signal.throwIfAborted();
      throw sshErrors.downloadFailed({ url, why: reasonOf(error) });
    });
    if (!ok) throw sshErrors.downloadFailed({ url, why: `the server answered with ${status} for ${file}` });
    if (isCut) throw sshErrors.downloadFailed({ url, why: `${file} is too large` });
    return body;
  };
  const sums = (await get('SHASUMS256.txt', minuteMs / 2)).toString().split('\n');
  const [expected] = sums.map((line) => line.trim().split(/\s+\*?/)).find(([, file]) => file === name) ?? [];
  if (expected === undefined) throw sshErrors.downloadFailed({ url, why: 'SHASUMS256.txt has no checksum for it' });
  const archive = await get(name, 30 * minuteMs);
  if (createHash('sha256').update(archive).digest('hex') !== expected.toLowerCase())
    throw sshErrors.wrongChecksum({ url });
  await writeFile(join(folder, name), archive);
  return join(folder, name);
}
